package base

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func attributesAt(ms int64, key string, headers ...Header) Attributes {
	return Attributes(AppendAttributes(make([]byte, 0, AttributesSize(key, headers)), key, headers, time.UnixMilli(ms)))
}

func TestValidAttributes(t *testing.T) {
	const lastTime = 1000*MaxSeconds + 999
	for _, valid := range []Attributes{
		"",
		attributesAt(0, ""),
		attributesAt(lastTime, "key"),
		attributesAt(1, "", Header{}),
		attributesAt(1, "key", Header{"name", "8 bytes."}),
		attributesAt(1, "key", Header{"a", "b"}, Header{"c", "d"}),
	} {
		assert.True(t, ValidAttributes(valid), "%q", valid)
		for end := 1; end < len(valid); end++ {
			assert.False(t, ValidAttributes(valid[:end]), "%d bytes of %q", end, valid)
		}
		assert.False(t, ValidAttributes(valid+Attributes(strings.Repeat("\x00", 2*word))), "%q and more", valid)
	}
	assert.False(t, ValidAttributes(attributesAt(-1, "")))
	assert.False(t, ValidAttributes(attributesAt(lastTime+1, "")))

	empty := attributesAt(0, "")
	minusOne := Attributes(strings.Repeat("\xff", word))
	assert.False(t, ValidAttributes(empty[:word]+minusOne+empty[2*word:]), "the length of the key")
	assert.False(t, ValidAttributes(empty[:2*word]+minusOne), "the number of headers")
}
