/** The part of a simulated hunt that runs inside the simulation. */
package hunt.inner;
