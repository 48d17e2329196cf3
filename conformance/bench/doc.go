// Package bench compares the project with other brokers. It is a module of its own, so
// that users of the project do not download them.
//
// This module has the benchmarks of the other brokers. Command compare runs them and
// ours, as listed in targets.yaml. Command file has the experiments with the broker in a file.
package bench
