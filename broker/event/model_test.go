package event

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/conformance/kit/fuzz/fuzztest"
	"github.com/eventbroker/eventbroker/conformance/kit/gocall"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// check returns an error for the first invariant that does not hold.
func (b *Broker) check() error { return b.local.CheckInvariants() }

// Random calls must have the same results on the broker and on the reference model,
// and the invariants must hold after every call.
func TestBrokerAgreesWithTheModel(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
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
	if testing.Short() {
		t.Skip("slow")
	}
	for name, load := range map[string]struct {
		records, bytes int
		key            string
		notBefore      int64
	}{
		"heads of keys":     {records: 1030},
		"held back records": {records: 600, key: "k"},
		"held back bytes":   {records: 12, bytes: 65_536 - 64, key: "k"}, // four records reach the limit exactly
		"due records":       {records: 600, notBefore: 1},
		"due bytes":         {records: 12, bytes: 65_536 - 56, notBefore: 1},
	} {
		t.Run(name, func(t *testing.T) {
			both := brokerAndModel(t)
			both("create", "t", int64(1))
			both("join_with", "t", "g", "m", map[string]any{"order": "key"})
			options := map[string]any{"time": int64(1), "key": load.key, "not_before": load.notBefore}
			for range load.records {
				both("send", "t", strings.Repeat("x", load.bytes), options)
			}
			for range 3 + load.records/64 {
				both("next_at", "t", "g", "m", []any{}, int64(64), int64(1))
				both("describe", "t")
				both("inspect", "t")
			}
			both("pending", "t", "g", int64(MaxPage))
			both("peek", "t", "g", int64(0), int64(1), int64(MaxPage))
		})
	}
}

// A case would carry too many bytes to reach the size at which a list of EX-30 to EX-32 ends.
func TestBrokerAgreesWithTheModelAtTheEndOfAPage(t *testing.T) {
	for name, missing := range map[string]int{"four records reach the size": 0, "they lack a byte": 1} {
		t.Run(name, func(t *testing.T) {
			both := brokerAndModel(t)
			both("create", "t", int64(1))
			both("create_group", "t", "h")
			both("join_with", "t", "g", "m", map[string]any{"order": "key"})
			options := map[string]any{"time": int64(1), "key": "k", "headers": []any{[]any{"h", "v"}}}
			both("send", "t", strings.Repeat("x", 1<<20-96-missing), options)
			for _, bytes := range []int{1<<20 - 32, 1<<20 - 32, 1<<20 - 32, 0, 0} {
				both("publish", "t", int64(0), strings.Repeat("x", bytes))
			}
			settle := func(outcome string, deliveries ...int64) {
				for _, delivery := range deliveries {
					settlement := []any{int64(0), delivery, outcome, int64(0)}
					both("settle_with", "t", "g", "m", settlement, "reasons count nothing", int64(1))
				}
			}
			both("next_at", "t", "g", "m", []any{}, int64(3), int64(1))
			lists := []any{
				both("peek", "t", "", int64(0), int64(0), int64(9)),
				both("peek", "t", "g", int64(0), int64(0), int64(9)),
			}
			both("next_at", "t", "g", "m", []any{}, int64(3), int64(1))
			settle("retry", 4, 5, 6)
			lists = append(lists, both("pending", "t", "g", int64(9)))
			both("next_at", "t", "g", "m", []any{}, int64(3), int64(1))
			settle("reject", 9, 8, 7, 3, 2, 1)
			for i, list := range append(lists, both("failures_after", "t", "g", int64(0), int64(9))) {
				length := len(list.([]any)) // require.Len would print the payloads
				require.Equal(t, 4+missing, length, "list %d", i)
			}
		})
	}
}

// brokerAndModel returns a function that makes a call on a new broker and on the model, and returns the common result.
func brokerAndModel(t *testing.T) func(op string, args ...any) any {
	options := map[string]any{"kafka_limits": true, "max_payload": int64(1 << 20)}
	made, err := gocall.Prepare(New, []any{int64(2000), options})()
	require.NoError(t, err)
	methods := gocall.Methods("event", made.Interface())
	m, err := model.New("event", []any{int64(2000)}, options)
	require.NoError(t, err)
	system, _ := surface.FindSystem("event")
	return func(op string, args ...any) any {
		want, err := m.Call(op, args)
		require.NoError(t, err)
		got, err := gocall.Call(methods[op], args)
		require.NoError(t, err)
		if operation, _ := system.Find(op); !wire.Equal(want, operation.Comparable(got, want)) {
			t.Fatalf("%s returns %.500s\ninstead of %.500s", op, wire.Format(got), wire.Format(want))
		}
		return got
	}
}
