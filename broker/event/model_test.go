package event

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/conformance/fuzz/fuzztest"
	"github.com/eventbroker/eventbroker/conformance/gocall"
	"github.com/eventbroker/eventbroker/conformance/model"
	"github.com/eventbroker/eventbroker/conformance/wire"
)

// Random calls must have the same results on the broker and on the reference model,
// and the invariants must hold after every call.
func TestBrokerAgreesWithTheModel(t *testing.T) {
	fuzztest.Compare(t, "event", 300, func(args []any) (fuzztest.Broker, error) {
		made, err := gocall.Prepare(New, args)()
		if err != nil {
			return fuzztest.Broker{}, err
		}
		b := made.Interface().(*Broker)
		return fuzztest.Broker{Operations: gocall.Methods("event", b), Check: b.check}, nil
	})
}

// Random traces are too short to reach the limits of a window and of one call (EX-23, EX-28).
func TestBrokerAgreesWithTheModelAtTheLimits(t *testing.T) {
	for name, load := range map[string]struct {
		records, bytes int
		key            string
		notBefore      int64
	}{
		"fronts":            {records: 1030},
		"held back records": {records: 600, key: "k"},
		"held back bytes":   {records: 12, bytes: 65_536 - 64, key: "k"}, // four records have exactly the bytes of the limit
		"due records":       {records: 600, notBefore: 1},
		"due bytes":         {records: 12, bytes: 65_536 - 56, notBefore: 1},
	} {
		t.Run(name, func(t *testing.T) {
			args := []any{int64(2000), map[string]any{"kafka_limits": true, "max_payload": int64(1 << 16)}}
			made, err := gocall.Prepare(New, args)()
			require.NoError(t, err)
			methods := gocall.Methods("event", made.Interface())
			m, err := model.New("event", args[:1], args[1].(map[string]any))
			require.NoError(t, err)
			both := func(op string, args ...any) {
				want, err := m.Call(op, args)
				require.NoError(t, err)
				got, err := gocall.Call(methods[op], args)
				require.NoError(t, err)
				if !wire.Equal(want, got) {
					t.Fatalf("%s returns %.500s\ninstead of %.500s", op, wire.Format(got), wire.Format(want))
				}
			}
			both("create", "t", int64(1))
			both("join_with", "t", "g", "m", map[string]any{"order": "key"})
			for range load.records {
				both("send", "t", strings.Repeat("x", load.bytes), map[string]any{"time": int64(1), "key": load.key, "not_before": load.notBefore})
			}
			for range 3 + load.records/64 {
				both("next_at", "t", "g", "m", []any{}, int64(64), int64(1))
				both("describe", "t")
				both("details", "t")
			}
		})
	}
}
