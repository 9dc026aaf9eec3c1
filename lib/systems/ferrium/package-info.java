/** Registers the kind "key-value". Cases may use its classes for Ferrium's command line and configuration. */
package systems.ferrium;
