/** Scores the default hunts on releases with known bugs (docs/hunt-results.md). */
package runner.benchmark;
