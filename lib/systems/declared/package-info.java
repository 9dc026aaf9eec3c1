/**
 * Any set of services that a YAML file of the kind {@code system} declares, with requests as data and generic checks
 * (docs/reference/system-drivers.md). Start at {@link systems.declared.SystemTarget}.
 */
package systems.declared;
