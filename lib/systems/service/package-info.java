/**
 * Any processes with ports, judged by promises of the case's own (docs/reference/services.md). Systems start
 * servers by it, too.
 *
 * <p>Cases begin with {@link systems.service.Service}.
 */
package systems.service;
