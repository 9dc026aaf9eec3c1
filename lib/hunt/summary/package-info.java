/** Prints and saves the figures of a hunt. */
package hunt.summary;
