/** Tells a simulated case about its nodes' processes and logs, which it would otherwise poll by many system calls. */
package simulation.observe;
