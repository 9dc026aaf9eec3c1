/** Replicated SQL databases under failover (docs/systems/replicated-sql.md). */
package systems.sql;
