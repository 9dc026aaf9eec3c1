/** Starts the nodes of any server, and gives them a network, disks, clocks and releases. Cases may use it. */
package deploy;
