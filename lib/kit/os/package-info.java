/** Processes, sockets, memory and file locks, as the operating system has them. Internal. */
package kit.os;
