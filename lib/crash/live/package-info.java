/** Lossy disks on plain folders, whose calls a tracer or the simulator passes to the disk model. */
package crash.live;
