package stored_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// pairs keeps two delayed records in each block.
type pairs struct {
	blocks []string
	layout string // has an x for each damaged block
	read   map[int64]bool
}

func (p *pairs) Get(b remote.Block) (string, error) {
	p.read[b.Offset] = true
	if p.layout[b.Offset] == 'x' {
		return "", &remote.DamageError{}
	}
	return p.blocks[b.Offset], nil
}

func (p *pairs) Put(data []byte) (remote.Block, error) {
	p.blocks = append(p.blocks, string(data))
	return remote.Block{Offset: int64(len(p.blocks) - 1)}, nil
}

func (*pairs) Keep(b remote.Block) (remote.Block, error) { return b, nil }

func (*pairs) Sizes() (complete, small int64) { return 48, 0 }

func search(run *stored.Run, from *pairs, at stored.DueTime) (number int64, err error) {
	defer remote.CatchBlockError(&err)
	return run.Search(from, at), nil
}

// FI-10. A run from level 5 has no first times.
func TestRun_SearchFailsOnlyForTheRecordsOfADamagedBlock(t *testing.T) {
	timeOf := func(number int64) stored.DueTime { return stored.DueTime{Due: 100 + number, Number: 1} }
	for _, hasFirsts := range []bool{false, true} {
		for _, layout := range strings.Fields("....... ...x... x...... ......x .x.xx.x .xxxxx.") {
			disk := &pairs{layout: layout}
			run := stored.Run{Next: timeOf(0)}
			run.Records = run.Records.Extend(&block.Writer{To: disk}, 2*len(layout), func(dst []byte, i int) []byte {
				return stored.Delayed{Time: timeOf(int64(i))}.AppendItem(dst)
			})
			for i := 0; hasFirsts && i < len(layout); i++ {
				run.AddFirst(timeOf(2 * int64(i)))
			}
			for want := int64(1); want < run.Records.End; want++ {
				disk.read = map[int64]bool{}
				got, err := search(&run, disk, timeOf(want))
				if layout[want/2] == 'x' {
					assert.ErrorIs(t, err, broker.ErrDamaged, "%s: %d", layout, want)
				} else if assert.NoError(t, err, "%s: %d", layout, want) {
					assert.Equal(t, want, got, layout)
				}
				if hasFirsts {
					assert.Len(t, disk.read, 1, "%s: %d", layout, want)
				}
			}
		}
	}
}
