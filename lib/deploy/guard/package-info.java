/** Keeps nodes and client programs from changing the user's folders. */
package deploy.guard;
