package simulation.events;

import kit.simulated.NodeEvent;
import simulation.kernel.SimThread;

/**
 * An event of a node, while its thread is still in the call.
 *
 * @param peer the node at the other end of a message, or empty
 * @param detail distinguishes events of one stack, and is equal on all nodes
 */
record Sighting(NodeEvent event, SimThread thread, String peer, String detail) {}
