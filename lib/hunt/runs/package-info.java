/** The runs of a simulated hunt: their orders and reports, and the loop that carries them out inside a simulation. */
package hunt.runs;
