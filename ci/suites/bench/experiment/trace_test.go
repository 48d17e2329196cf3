package main

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestCountSyncs(t *testing.T) {
	const trace = `71  99.999999 fsync(3) = 0
71  100.000000 fdatasync(3) = 0
72  100.500000 fdatasync(3 <unfinished ...>
71  100.600000 fsync(4) = 0
72  100.700000 <... fdatasync resumed>) = 0
73  100.800000 gettid() = 73
71  101.000001 fsync(3) = 0
`
	assert.Equal(t, 3, countSyncs(trace, time.Unix(100, 0), time.Unix(101, 0)))
}

func TestCountWakeUps(t *testing.T) {
	const limit = "{tv_sec=0, tv_nsec=100000000}"
	for line, want := range map[string]int{
		"99.950000 futex(0x7f40, FUTEX_WAIT, 5, " + limit + ") = 0 <0.060000>":                       1,
		"100.100000 futex(0x7f40, FUTEX_WAIT_BITSET, 5, {tv_sec=88, tv_nsec=1}, 0x4) = 0 <0.000100>": 1,
		"99.900000 futex(0x7f40, FUTEX_WAIT, 5, " + limit + ") = 0 <0.060000>":                       0,
		"100.950000 futex(0x7f40, FUTEX_WAIT, 5, " + limit + ") = 0 <0.060000>":                      0,
		"100.100000 futex(0x7f40, FUTEX_WAIT, 5, {tv_sec=0, tv_nsec=6666666}) = 0 <0.000100>":        0,
		"100.100000 futex(0x7f40, FUTEX_WAIT_PRIVATE, 5, " + limit + ") = 0 <0.000100>":              0,
		"100.100000 futex(0x7f40, FUTEX_WAIT_BITSET_PRIVATE, 5, NULL, 0x4) = 0 <0.000100>":           0,
		"100.100000 futex(0x7f40, FUTEX_WAKE, 1) = 0 <0.000100>":                                     0,
	} {
		assert.Equal(t, want, countWakeUps("71  "+line+"\n", time.Unix(100, 0), time.Unix(101, 0)), line)
	}
}
