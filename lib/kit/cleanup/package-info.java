/** Removes what cases and commands leave behind, also after kill -9. Internal. */
package kit.cleanup;
