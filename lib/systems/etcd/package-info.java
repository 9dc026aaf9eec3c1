/** A single etcd beside the server under test. Cases may use it. */
package systems.etcd;
