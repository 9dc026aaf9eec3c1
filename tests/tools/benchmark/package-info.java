/** Scores the default hunts on releases with known bugs (docs/results/benchmark.md). */
package benchmark;
