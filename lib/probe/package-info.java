/** Breakpoints and function coverage in unmodified servers: by ptrace, or by a JVM agent (docs/failpoints.md). */
package probe;
