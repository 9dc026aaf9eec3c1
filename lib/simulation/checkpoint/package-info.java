/** Saves the processes and files of a simulation, and builds them again in a new sandbox for each run. */
package simulation.checkpoint;
