/** The kinds of fault, one file each, and their list. Internal. */
package fault.kinds;
