/** Runs an unchanged case in a JVM inside the simulation, checks that a failure repeats, and saves it for replays. */
package hunt.simulated.site;
