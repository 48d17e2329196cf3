// Package bench compares the project with other brokers. It is a module of its own, so
// that users of the project do not download them.
//
// Command compare measures the tables of targets.yaml, and writes some to the pages. It runs
// Go benchmarks from this package and from the brokers, and the command experiment.
// Command side is the program in Go that the experiment serve measures; each binding has such a
// program in its folder bench. Command fanout is the same for pub-sub. Command load is the client of the experiments
// with a large cluster. Command growth times each call in a small and a large state.
package bench
