package main

import (
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/fuzz/fuzztest"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// Random calls return the same through the adapter and on the reference model.
// `conform fuzz` makes many more.
func TestSystemsAgreeWithTheModel(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	for _, o := range []offer{plain, byHandles} {
		self, _ := surface.Find(o.surface)
		for _, name := range self.Systems {
			t.Run(o.surface+" "+name, func(t *testing.T) {
				fuzztest.Compare(t, name, 50, func(args []any) (fuzztest.Broker, error) {
					s, err := o.construct(name, args)
					return fuzztest.Broker{Operations: s.operations, Close: s.close}, err
				})
			})
		}
	}
}
