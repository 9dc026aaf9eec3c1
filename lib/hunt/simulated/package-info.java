/** Coordinates the runs of a simulated hunt, in real time and outside the simulations. */
package hunt.simulated;
