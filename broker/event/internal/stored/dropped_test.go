package stored

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestDropped_AgreesWithASet(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	var d Dropped
	var periods [64]int64 // by offset: the period with which it was added, or 0
	for step := int64(1); step < 2000; step++ {
		switch offset := r.Int64N(60); r.IntN(20) {
		case 0:
			d.RemoveFrom(offset)
			clear(periods[offset:])
		case 1, 2, 3, 4, 5, 6, 7, 8, 9, 10:
			d.Remove(offset)
			periods[offset] = 0
		default:
			var added []DroppedRange
			for range r.IntN(3) {
				first := r.Int64N(60)
				added = append(added, DroppedRange{first, first + 1 + r.Int64N(3), step})
				for i := first; i < added[len(added)-1].End; i++ {
					periods[i] = step
				}
			}
			d.Add(added)
		}
		for offset, period := range periods {
			found := d.Find(int64(offset))
			if (found != nil) != (period != 0) || (found != nil && found.Period < period) {
				t.Fatalf("step %d: offset %d with the period %d is in %v", step, offset, period, found)
			}
		}
		for i, part := range d.Ranges {
			require.True(t, part.First < part.End && (i == 0 || d.Ranges[i-1].End < part.First), "step %d", step)
		}
	}
}
