package main

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestCountCalls(t *testing.T) {
	const trace = `71  99.999999 fsync(3) = 0
71  100.000000 fdatasync(3) = 0
72  100.500000 fdatasync(3 <unfinished ...>
71  100.600000 fsync(4) = 0
72  100.700000 <... fdatasync resumed>) = 0
71  101.000001 fsync(3) = 0
`
	assert.Equal(t, 3, countCalls(trace, time.Unix(100, 0), time.Unix(101, 0)))
}
