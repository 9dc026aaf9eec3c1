/** Casebook from anywhere: puts the command {@code casebook} on the PATH and the kit into the local Maven repository, and takes them away again. Cases do not use it. */
package runner.install;
