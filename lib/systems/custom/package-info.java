/** Servers whose YAML driver declares their operations, and names a model or an invariant (docs/own-model.md). */
package systems.custom;
