/** The drivers of the products that are built in, a package each. Internal. */
package systems.products;
