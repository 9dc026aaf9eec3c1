/** The faults and commands of a running lossy disk, for FUSE, traced nodes and the simulator. */
package disk.live;
