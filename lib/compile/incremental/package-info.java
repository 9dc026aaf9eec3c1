/**
 * The incremental compiler of the kit and its tests. {@code ./jbang} compiles this package by itself before the kit
 * exists, so it may use only the JDK.
 *
 * <p>Cases do not use it.
 */
package compile.incremental;
