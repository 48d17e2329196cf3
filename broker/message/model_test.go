package message

import (
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/fuzz/fuzztest"
	"github.com/eventbroker/eventbroker/conformance/kit/gocall"
)

// Random calls must have the same results on the broker and on the reference model,
// and the invariants must hold after every call.
func TestBrokerAgreesWithTheModel(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	fuzztest.Compare(t, "message", 300, func(args []any) (fuzztest.Broker, error) {
		made, err := gocall.Prepare(New, args)()
		if err != nil {
			return fuzztest.Broker{}, err
		}
		b := made.Interface().(*Broker)
		return fuzztest.Broker{Operations: gocall.Methods("message", b), Check: b.check}, nil
	})
}
