/** Stops a node at a message, a file call or a log line, so that a fault strikes exactly there. */
package simulation.events;
