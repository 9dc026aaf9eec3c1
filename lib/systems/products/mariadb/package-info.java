/** How MariaDB and MySQL are started. Cases do not use it. */
package systems.products.mariadb;
