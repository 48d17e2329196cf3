// Package progress tests the bound for the wait of healthy records with real processes and a real clock, in a file and
// on a cluster. The simulation in broker/internal/progress states the whole promise, and tests many more situations.
//
// The tests take about a minute, so they are skipped unless EVENTBROKER_ROUNDS is set. Run them with
//
//	ci/prove '*progress of real processes'
package progress
