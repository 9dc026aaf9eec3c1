/** Storage libraries: one process with concurrent callers, which is crashed, recovered and checked. */
package systems.engine;
