/** The orders and reports of the runs of a simulated hunt. */
package hunt.runs;
