/** Applies the edits of a hunt's run, and records its steps, messages and threads. */
package simulation.editing;
