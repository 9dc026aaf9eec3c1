/** Processes, sockets, memory and class paths, as the operating system and the JVM have them. Internal. */
package kit.os;
