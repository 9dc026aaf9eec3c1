/** Starves, prioritizes and preempts the threads of nodes, and records which threads ran. */
package simulation.threads;
