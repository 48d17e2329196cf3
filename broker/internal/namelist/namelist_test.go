package namelist

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker"
)

func TestNear_KeepsSimilarNames(t *testing.T) {
	names := map[string]bool{"orders": true}
	for i := range 2000 {
		names[fmt.Sprintf("%04d", i)] = true
	}
	assert.Equal(t, "0000, 0001, 0002, 0003, 0004, 0005, 0006, 0007, 0008, orders, and 1,991 more",
		Near("Order", maps.Keys(names)))
}

func TestNear_BoundsLongNames(t *testing.T) {
	names := []string{strings.Repeat("a", broker.MaxKafkaName), strings.Repeat("b", broker.MaxKafkaName)}
	assert.Equal(t, names[1]+", and 1 more", Near("b", slices.Values(names)))
}
