/** Hunts the schedules under which a plain command fails, in simulation (docs/reference/simulated-commands.md). */
package hunt.simulated.command;
