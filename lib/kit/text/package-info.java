/** Reads and writes JSON and configuration files, and masks secrets. Internal. */
package kit.text;
