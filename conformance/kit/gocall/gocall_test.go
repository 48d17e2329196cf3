package gocall_test

import (
	"math/big"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/gocall"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
	"github.com/stretchr/testify/assert"
)

type object = map[string]any

type item struct {
	OwnedBy string
	RackID  *string
	Sizes   []int16
}

// back returns its argument.
func back[T any](value T) (T, error) { return value, nil }

func TestCall(t *testing.T) {
	one := object{"owned_by": "a", "rack_id": nil, "sizes": []any{int64(32767)}}
	for _, tc := range []struct{ function, value any }{
		{back[string], "a"},
		{back[string], wire.Bytes("\xff")},
		{back[[]byte], wire.Bytes{}},
		{back[[]byte], nil},
		{back[*string], "a"},
		{back[int64], int64(-1 << 63)},
		{back[time.Duration], int64(86_400_000)},
		{back[time.Time], int64(1)},
		{back[item], one},
		{back[map[string][]item], object{"a": []any{one}}},
	} {
		got, err := gocall.Call(tc.function, []any{tc.value})
		assert.NoError(t, err)
		assert.Equal(t, tc.value, got)
	}
	got, err := gocall.Call(func() (time.Time, error) { return time.Time{}, nil }, nil)
	assert.NoError(t, err)
	assert.Equal(t, int64(0), got, "the zero time is 0")
	got, err = gocall.Call(back[item], []any{[]any{"a", nil, []any{}}})
	assert.NoError(t, err)
	assert.Equal(t, object{"owned_by": "a", "rack_id": nil, "sizes": []any{}}, got, "a tuple sets the fields in order")
}

func TestCall_Misuse(t *testing.T) {
	for _, tc := range []struct{ function, value any }{
		{back[string], nil},
		{back[string], int64(1)},
		{back[int], "1"},
		{back[int16], int64(32768)},
		{back[int64], new(big.Int).Lsh(big.NewInt(1), 64)},
		{back[[]string], []any{nil}},
		{back[item], []any{"a"}},
		{back[item], object{"owned_by": "a", "other": "b"}},
		{back[map[string]int], object{"a": "1"}},
		{nil, "no function"},
	} {
		_, err := gocall.Call(tc.function, []any{tc.value})
		var misuse gocall.Misuse
		assert.ErrorAs(t, err, &misuse, tc.value)
	}
}
