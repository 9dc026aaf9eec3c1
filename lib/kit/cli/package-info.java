/** Validates the command line, and writes to the console. Internal. */
package kit.cli;
