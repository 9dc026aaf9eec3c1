/** Starts and queries etcd as a key-value store under test. Internal. */
package systems.products.etcd;
