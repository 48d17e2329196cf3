package codec

import (
	"bytes"
	"math"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFields_AreConvertedByTheCaller(t *testing.T) {
	type value struct {
		Pair  struct{ A, B int }
		Text  string
		Later []int `level:"2"`
		Last  int
	}
	for level, later := range map[Level][]int{1: nil, 2: {3, 4}} {
		whole := value{struct{ A, B int }{1, 2}, "text", later, 5}
		rest := value{Text: "text", Last: 5}
		var data bytes.Buffer
		e := level.NewEncoder(&data)
		require.NoError(t, e.Write(&rest, Fields{
			&rest.Pair:  func() { _ = e.Write(&whole.Pair, nil) },
			&rest.Later: func() { _ = e.Write(&whole.Later, nil) },
		}))
		require.NoError(t, e.Flush())
		require.Equal(t, level.Append(nil, whole), data.Bytes())

		var got, apart value
		d := level.NewDecoder(&data)
		require.NoError(t, d.Read(&got, Fields{
			&got.Pair:  func() { _ = d.Read(&apart.Pair, nil) },
			&got.Later: func() { _ = d.Read(&apart.Later, nil) },
		}))
		require.Equal(t, rest, got)
		require.Equal(t, value{Pair: whole.Pair, Later: later}, apart)
	}
}

func TestCompareKeys_OrdersLikeTheBytes(t *testing.T) {
	keys := []int64{math.MinInt64, math.MaxInt64}
	for shift := range 63 {
		keys = append(keys, 1<<shift-1, 1<<shift, 1<<shift+1, -1<<shift)
	}
	for _, a := range keys {
		for _, b := range keys {
			require.Equal(t, bytes.Compare(First.Append(nil, a), First.Append(nil, b)), CompareKeys(a, b))
		}
	}
}
