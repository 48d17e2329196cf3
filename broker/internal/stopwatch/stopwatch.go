// Package stopwatch measures times of microseconds on every system.
package stopwatch
