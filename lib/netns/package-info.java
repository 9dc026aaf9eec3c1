/** A private network: a network namespace for each node, and a router that impairs packets. Internal. */
package netns;
