/** The child process that hosts a Java storage library. It uses only the JDK and jackson-core, to start quickly. */
package driver.host;
