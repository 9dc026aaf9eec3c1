/** A single Kafka broker, as a helper of other kinds of server. Cases may use it. */
package systems.kafka;
