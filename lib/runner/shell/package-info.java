/** JShell on a live cluster, for {@code casebook shell} and for a paused case. */
package runner.shell;
