/** Which programs a run tests: finds and builds those of the user's project, and holds them fixed meanwhile. */
package kit.program;
