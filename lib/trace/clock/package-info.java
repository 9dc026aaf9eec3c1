/** Replaces the clock functions in the vDSO of a process, for clock faults and simulations. Cases do not use it. */
package trace.clock;
