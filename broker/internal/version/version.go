// Package version holds the project's version for the packages under broker.
package version

// Number equals EB_VERSION in cabi/eventbroker.h.
const Number = "0.7.0"
