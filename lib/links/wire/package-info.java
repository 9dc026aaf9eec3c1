/** A proxy between clients and a server, in this JVM. Cases seldom use it: {@code links} does. */
package links.wire;
