// Package random has numbers that differ between processes.
//
// The functions of math/rand do not. Their seed is what Linux has given the process at its last exec, so forked
// children that each load the library draw the same numbers.
package random

import (
	crypto "crypto/rand"
	"encoding/binary"
	"math/rand/v2"
)

// System asks the operating system for each number. Any number of goroutines may use it.
var System = rand.New(source{})

type source struct{}

func (source) Uint64() uint64 {
	var number [8]byte
	_, _ = crypto.Read(number[:]) // never fails
	return binary.LittleEndian.Uint64(number[:])
}
