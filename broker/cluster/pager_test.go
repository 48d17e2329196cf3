package cluster

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestPages_AgreeWithTheModel(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		compareWithModel(t, w, func() error {
			if rand.N(3) == 0 {
				w.checkpoint(64 << rand.N(6))
			}
			if rand.N(20) == 0 {
				w.restart(rand.N(2))
			}
			return w.compareReplicas()
		}, "event")
		assert.Positive(t, w.pages.fetched.Load())
	})
}
