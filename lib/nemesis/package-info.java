/** Draws faults for any deployment from one list, and applies them. Cases may use it. */
package nemesis;
