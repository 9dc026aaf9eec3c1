/** Starts and queries Ferrium and the reference key-value server. Internal. */
package systems.products.ferrium;
