/** Applies the edits of a hunt's run, and records its steps, messages and threads. */
package hunt.simulated.editing;
