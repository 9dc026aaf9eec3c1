/** Operations as data, and the runner that owns the clients of every hunt (docs/workloads.md). */
package workload;
