/**
 * What clusters that choose a leader have in common, whatever they store: waits that judge a bound, samples of whom the nodes name as leader, the
 * addresses where nodes find each other by way of links, and what befalls the machine of a node.
 *
 * <p>Cases do not use it; the clusters of {@code systems.log} and {@code systems.kv} do.
 */
package systems.quorum;
