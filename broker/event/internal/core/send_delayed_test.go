package core

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// EX-40
func TestSendMany_BlamesADelayForNotWaiting(t *testing.T) {
	r := newReplica(t, 1, 1)
	r.send(0, "a")
	r.call(1, func() {
		_, err := r.SendMany("t", []base.ProducerRecord{{}, {Delay: time.Second}}, true)
		assert.ErrorContains(t, err, "a batch with delayed records does not wait")
	})
}

// Stored calls and clients before version 0.7 have the option Replace, and must keep their results.
func TestReplace_ReplacesOnlyADelayedRecord(t *testing.T) {
	for name, sendWith := range map[string]func(*replica, base.SendOptions) (base.Receipt, error){
		"send": func(r *replica, o base.SendOptions) (base.Receipt, error) {
			sent, err := r.Send("t", o.Key, o, false)
			return sent.Position, err
		},
		"send_many": func(r *replica, o base.SendOptions) (base.Receipt, error) {
			record := base.ProducerRecord{
				Payload: o.Key, ID: o.ID, NotBefore: o.NotBefore, Replace: o.Replace, Latest: o.Latest,
			}
			sent, err := r.SendMany("t", []base.ProducerRecord{record}, false)
			if err != nil {
				return base.Receipt{}, err
			}
			return sent.Positions[0], nil
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := newReplica(t, 1, 1)
			m := r.join(1, "g", "m", base.Rules{})
			send := func(o base.SendOptions) (receipt base.Receipt, err error) {
				o.Replace = true
				r.call(1, func() { receipt, err = sendWith(r, o) })
				return receipt, err
			}
			due := time.UnixMilli(r.now + 1)
			expect := func(isDuplicate bool, o base.SendOptions) {
				receipt, err := send(o)
				require.NoError(t, err)
				assert.Equal(t, base.Receipt{Offset: base.Delayed, Duplicate: isDuplicate}, receipt)
			}
			expect(false, base.SendOptions{Key: "old", ID: "x", NotBefore: due})
			expect(false, base.SendOptions{Key: "new", ID: "x", NotBefore: due})
			_, err := send(base.SendOptions{ID: "x"})
			assert.ErrorContains(t, err, "needs a delay")
			_, err = send(base.SendOptions{NotBefore: due})
			assert.ErrorContains(t, err, "needs an id")
			assert.ErrorContains(t, err, "replace")

			r.now++
			assert.Equal(t, "new", r.take(m, 1)[0].Payload)
			expect(true, base.SendOptions{ID: "x", NotBefore: due})
			expect(false, base.SendOptions{ID: "x", NotBefore: due, Latest: true})
		})
	}
}
