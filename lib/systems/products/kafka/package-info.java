/** Starts and queries Apache Kafka. Internal. */
package systems.products.kafka;
