/** Registers the kind "log", and has a single Kafka broker for other kinds. Cases may use the broker. */
package systems.kafka;
