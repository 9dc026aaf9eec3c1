/** Apache Iggy as the log of a pipeline. Cases do not use it: {@code --iggy-binary} chooses it. */
package systems.products.iggy;
