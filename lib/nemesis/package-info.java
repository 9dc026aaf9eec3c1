/** Draws fault schedules for a case's own cluster, and runs them on the hunt's interpreter. Cases may use it. */
package nemesis;
