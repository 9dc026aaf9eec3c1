/**
 * Saves the processes and files of a simulation, and builds them again in a new sandbox for each run. That run also has
 * a new kernel, which gets only the state that was given to {@link simulation.kernel.Kernel#carry}.
 */
package simulation.checkpoint;
