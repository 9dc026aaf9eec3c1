/** How PostgreSQL is started. Cases do not use it. */
package systems.products.postgres;
