// Package access lets package private reach the unexported parts of package event, which sets these functions when it
// is loaded. A broker, consumer or sender is a pointer to that type of package event.
package access

import (
	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/client"
	"github.com/eventbroker/eventbroker/broker/event/internal/core"
	"github.com/eventbroker/eventbroker/broker/event/service"
	"github.com/eventbroker/eventbroker/broker/holder"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A call that takes an array of its caller gets the home, and calls it directly. Otherwise the array would move to the
// heap. The second result is nil in memory.
var (
	HomeOfBroker   func(b any) (*core.Broker, *client.Connection)
	HomeOfConsumer func(c any) (*core.Consumer, *client.Consumer)
)

// Package private describes these.
var (
	NewRemote    func(to remote.Client, limits broker.Limits) any
	NewService   func(b any, topic, group string, o service.Options) (*service.Service, error)
	NewClosing   func(b any, caller service.Caller) service.Closing
	CloseNow     func(b any) error
	Join         func(b any, topic, group, member string, room int) (partitions []int, need int, err error)
	JoinConsumer func(c any, room int) (partitions []int, need int, err error)
	ReadFailures func(b any, topic, group string, read base.FailureReader) error
	NoteSend     func(b any, topic string)
	Follow       func(sender any, thread holder.Thread)
)
