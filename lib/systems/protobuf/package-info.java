/** Reads and writes Protocol Buffers without generated classes. Cases do not use it. */
package systems.protobuf;
