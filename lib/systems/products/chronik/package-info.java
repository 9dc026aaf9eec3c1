/** Chronik Stream as a replicated log. Cases do not use it: they say {@code ReplicatedLog}. */
package systems.products.chronik;
