/** The course of a hunt, which is the same on each back end. */
package hunt.lifecycle;
