/** The shell scripts to which {@code ./jbang} hands over: downloads, builds, and the start of a script or daemon. */
package runner.wrapper;
