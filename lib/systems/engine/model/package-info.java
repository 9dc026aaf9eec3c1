/** The states that a storage library may show, given the writes that it was sent. */
package systems.engine.model;
