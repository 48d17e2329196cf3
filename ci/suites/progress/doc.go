// Package progress tests the bound for the wait of healthy records with real processes and a real clock, in a file and
// on a cluster. The simulation in broker/internal/progress states the whole promise, and tests many more situations.
// This package also tests that a crash of a process with two connections makes no healthy record a dead letter.
//
// The tests take about a minute, so they are skipped unless EVENTBROKER_ROUNDS is set. Run them with
//
//	ci/prove '*progress of real processes'
package progress
