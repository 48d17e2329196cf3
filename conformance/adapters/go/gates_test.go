package main

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestGates_OnlyTheFirstFailureWaits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		reached := gateOperations(t.Context())["reached"].(func(string, int) error)
		began := time.Now()
		assert.Error(t, reached("a", 1))
		assert.Error(t, reached("b", 1))
		assert.Equal(t, waitTimeout, time.Since(began))
	})
}
