/** Stops a running case for a person or a debugger, with its deadlines standing still. */
package kit.pause;
