/** Ferrium's command line and configuration. Cases may use it. */
package systems.ferrium;
