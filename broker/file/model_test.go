package file

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"testing"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/conformance/fuzz/fuzztest"
	"github.com/eventbroker/eventbroker/conformance/gocall"
)

// Each call goes to another connection, and after most calls comes a checkpoint. So the state must survive
// both a replay and the way through the blocks.
func TestBrokerAgreesWithTheModel(t *testing.T) {
	folder, traces := t.TempDir(), 0
	fuzztest.Compare(t, "event", uint64(rounds(40)), func(args []any) (fuzztest.Broker, error) {
		traces++
		var brokers []*event.Broker
		_, err := gocall.Prepare(func(capacity int, o event.Options) (*event.Broker, error) {
			plain, err := event.New(capacity, o)
			if err != nil {
				return nil, err
			}
			o = plain.Options()
			for i := range 3 {
				tuned := small(&fakeDisk{})
				tuned.portable, tuned.room = traces%4 == 0, int64(64<<(2*i))
				tuned.maxRoom = tuned.room
				brokers = append(brokers, openTuned(t, filepath.Join(folder, fmt.Sprint(traces)),
					Options{Capacity: capacity, MaxPayload: o.MaxPayload, Binary: &o.Binary, KafkaLimits: &o.KafkaLimits, MaxBytes: o.MaxBytes, Sync: i == 0}, tuned))
			}
			return plain, nil
		}, args)()
		if err != nil {
			return fuzztest.Broker{}, err
		}
		closeAll := func() error { return errors.Join(brokers[0].Close(), brokers[1].Close(), brokers[2].Close()) }
		operations := gocall.Methods("event", brokers[0])
		return fuzztest.Broker{Operations: operations, Close: closeAll, Check: func() error {
			maps.Copy(operations, gocall.Methods("event", brokers[rand.IntN(3)]))
			operations["close"] = closeAll
			return nil
		}}, nil
	})
}
