/** A private network: a real or simulated host for each node, and a router that impairs packets. Internal. */
package links.netns;
