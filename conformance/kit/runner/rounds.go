package runner

import (
	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
)

// LeastRounds is the smallest share of a surface, unless the case has fewer rounds.
const LeastRounds = 10

// shareRounds returns the rounds of a concurrent case for each of the project's surfaces.
// Together they make at least the rounds that the case asks for.
func shareRounds(surfaces []Surface, c *corpus.Case) int {
	sharers := 0
	for _, s := range surfaces {
		if s.Own == nil { // a third-party implementation
			continue
		}
		hello := adapter.Hello{Systems: s.Own.Systems, Features: s.Own.AllFeatures(), Serial: s.Own.Serial}
		if lacks(hello, c) == "" {
			sharers++
		}
	}
	if sharers == 0 {
		return c.Rounds
	}
	share := (c.Rounds + sharers - 1) / sharers
	return min(c.Rounds, max(share, LeastRounds))
}
