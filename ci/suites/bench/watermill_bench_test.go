package bench

import (
	"fmt"
	"testing"

	"github.com/ThreeDotsLabs/watermill/message"
	"github.com/ThreeDotsLabs/watermill/pubsub/gochannel"
	"github.com/stretchr/testify/require"
)

// payload belongs to W, the unit of work: publish 100 bytes, poll them in one group,
// acknowledge them.
var payload = []byte(fmt.Sprintf("%0100d", 0))

// Messages have no UUID, because creating one doubles the time and programs can do
// without.
func BenchmarkWatermillWork(b *testing.B) {
	channel := gochannel.NewGoChannel(gochannel.Config{OutputChannelBuffer: 1000}, nil)
	defer func() { _ = channel.Close() }()
	messages, err := channel.Subscribe(b.Context(), "orders")
	require.NoError(b, err)
	for b.Loop() {
		_ = channel.Publish("orders", message.NewMessage("", payload))
		if !(<-messages).Ack() {
			b.Fatal("not acknowledged")
		}
	}
}
