// Package wire has the values of the adapter protocol, and their form in JSON.
//
// A value is nil, a bool, an int64, a *big.Int (for integers that do not fit into 64
// bits), a string (valid UTF-8), [Bytes] (other strings, or strings written as {hex:
// …}), a []any or a map[string]any. There are no floats.
package wire

// Bytes is a string that may be invalid UTF-8. Its JSON is {"hex": "ff00"}.
type Bytes []byte
