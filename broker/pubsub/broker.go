// Package pubsub is an in-process pub-sub broker that calls your handlers. A
// subscription gets every message published to its topic since it subscribed, in
// order and at least once. If the handler fails, the message is offered again;
// after the last attempt it becomes a dead letter of the subscription. The other
// subscriptions are not affected. Pub-sub stays in one process: it cannot connect
// to a cluster.
//
// [New] takes these [Options]:
//
//	Dispatcher      which goroutines call the handlers (default: Synchronous)
//	Workers         number of goroutines of a Pool (4)
//	HandlerTimeout  how long a call of a handler in a Pool may take (no limit)
//	MaxAttempts     attempts before a message becomes a dead letter (3)
//	BlockTimeout    how long Publish waits for subscriptions that block it (1 s)
//	MaxPayload      maximum length of a payload in bytes (1 MiB)
//	Binary          allows payloads of any bytes (only UTF-8)
//	Journal         keeps the state on disk, see package disk (none)
//
// With [Synchronous], handlers run only in [Broker.Drain] and [Broker.Close], which
// makes tests independent of timing. With [Lanes] and [Pool], publishing a
// message starts its delivery; a failed message is offered again after 100 ms,
// then after twice as long each time, up to 10 s.
//
// Any number of goroutines may use the same [Broker], and handlers may call it,
// too. Each call except Drain is atomic.
//
// A call that fails has changed nothing. After [Broker.Close] the error is
// [broker.ErrClosed]. If an argument is wrong, it is a [*broker.ArgumentError],
// which names the argument and matches [broker.ErrInvalidArgument] in
// [errors.Is]. If the journal cannot save a change, it is the journal's error,
// for example [broker.ErrDiskFull]. Only after a failed sync may the file have the change.
//
// The names of topics, subscriptions and groups have 1 to 249 characters: letters
// A-Z and a-z, digits, _, - and dots.
package pubsub

import (
	"context"
	"errors"
	"sync"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/ctxerr"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// Absent is what [Broker.Publish] and [Broker.Offset] return if the topic or the
// subscription does not exist.
const Absent = engine.Absent

// A Message is what a handler gets.
type Message struct {
	Topic   string
	Offset  int64
	Payload string
	Attempt int // how often the message was offered, including this time
}

// A Handler processes a message and confirms it by returning nil. If it returns
// an error, panics or calls [runtime.Goexit], the attempt has failed and the
// message is offered again. It may call all methods of the broker. The context
// ends when the subscription ends, when [Broker.Close] has closed the broker, or after
// Options.HandlerTimeout.
//
// Failed attempts are logged to [log/slog.Default]: for each subscription, at most 10 retries and 10 dead letters
// a minute. The line for a panic has its stack.
//
// Calls share goroutines, so undo [runtime.LockOSThread] and profiler labels
// before the handler returns.
type Handler func(context.Context, Message) error

// A DeadLetter is a message that failed in every attempt.
type DeadLetter struct {
	Topic    string
	Offset   int64
	Payload  string
	Attempts int    // number of attempts
	Error    string // the error of the last attempt
}

// A Status is the state of a subscription.
type Status struct {
	Subscribed bool   // whether the subscription has a handler
	Offset     int64  // offset of the next message, or Absent
	Attempts   int    // failed attempts of that message
	Lost       int64  // messages that the topic removed before the subscription got them
	Reason     string // why the policy Disconnect ended the subscription; "" otherwise
}

// A Broker is an in-process pub-sub broker. Create it with [New]. It must not be
// copied.
type Broker struct {
	engine *engine.Engine
	ctx    context.Context // parent of the handlers' contexts
	cancel context.CancelFunc

	mu      sync.Mutex // guards workers; held while a lane is created and its worker started
	workers map[*worker]struct{}
}

// New returns a broker. It has the topics and subscriptions of its journal, or
// none. It fails with [broker.ErrInvalidArgument] if an option is out of range or
// the journal needs Binary, and with the journal's error if the
// journal cannot be read. After an error, the journal remains open.
func New(options Options) (*Broker, error) {
	e, err := engine.New(engine.Options(options))
	if err != nil {
		return nil, err
	}
	b := &Broker{engine: e, workers: map[*worker]struct{}{}}
	b.ctx, b.cancel = context.WithCancel(context.Background())
	e.SetDrainCheck(insideDrain)
	if pool := e.Pool(); pool != nil {
		b.mu.Lock()
		defer b.mu.Unlock()
		for range pool.Threads() {
			b.start(pool)
		}
	}
	return b, nil
}

// Close closes the broker. Without a journal, the handlers first get the waiting messages, and those that they publish
// meanwhile, each up to three times; with [Synchronous], Close calls them. Further retries, and the messages of other
// publishers, get as much time again, but at least a second. Close logs the number of messages that are left. To leave
// a subscription's messages, or to cancel its handler, call [Broker.Unsubscribe] first.
//
// Close then cancels the context of the running handlers and waits until they return; no other handler starts. Calls
// that wait, and later calls, fail with [broker.ErrClosed]. Closing twice is allowed.
//
// It returns nil, or the error of the journal's Close. After such an error, the journal may
// lack changes. Check it if your program only consumes messages: with [Lanes] and [Pool], no
// other call tells you that the outcomes of handlers cannot be saved.
//
// Close gives handlers that have exceeded Options.HandlerTimeout only the time of the retries. If a handler calls
// Close, it does not wait for the running handlers at the end, and returns nil. If that is the broker's own handler,
// Close also leaves the waiting messages.
func (b *Broker) Close() error {
	isInHandler := insideHandler()
	b.finishAndClose(isInHandler)
	if isInHandler {
		return nil
	}
	err := b.engine.CloseError()
	for b.waitForWorkers() { // repeat, because a worker whose handler called Goexit starts another one
	}
	return err
}

// finishAndClose delivers the messages that would be lost, and closes the engine (PS-22).
func (b *Broker) finishAndClose(isInHandler bool) {
	defer func() { // also if a handler calls Goexit
		b.engine.Close()
		b.cancel()
		b.engine.ReportUnhandled().Entry().Log()
	}()
	var c call
	defer c.register()()
	for {
		walk, _ := b.engine.Finish(context.Background(), isInHandler) // only the context makes it fail
		if walk == nil {
			return
		}
		_, _ = c.drain(walk) // only a journal fails
		c.delivery.Store(nil)
	}
}

// State returns the state that a journal keeps, at one instant. disk.Backup writes it to a
// file. It fails with [broker.ErrClosed] after [Broker.Close].
func (b *Broker) State() ([]engine.KeptTopic, error) { return b.engine.State() }

// CreateTopic adds an empty topic and returns true. If the topic exists, it
// returns false and changes nothing. The option [Retain] limits how many
// messages it keeps. If the topic in Options.Journal has another limit, CreateTopic logs a warning, once.
//
// It fails with [broker.ErrInvalidArgument] if the name is malformed or the
// option is out of range, and with [broker.ErrClosed] after [Broker.Close].
func (b *Broker) CreateTopic(topic string, options ...TopicOption) (bool, error) {
	var o engine.TopicOptions
	for _, set := range options {
		if set == nil {
			return false, b.refuseNil("option")
		}
		set(&o)
	}
	return b.engine.CreateTopic(topic, o)
}

// Subscribe adds a subscription: the handler gets every message that is
// published to the topic from now on. A member of a group continues where the
// group is, and a subscription that the journal has kept continues where it was.
// The options are [InGroup], [Where] and [WithPolicy].
//
// It fails with [broker.ErrInvalidArgument] if the topic does not exist, the
// name is malformed or in use on this topic, the handler is nil or an option is
// invalid, and with [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Subscribe(topic, name string, handler Handler, options ...SubscribeOption) error {
	s := &subscriber{handler: handler}
	var o engine.SubscribeOptions
	for _, set := range options {
		if set == nil {
			return b.refuseNil("option")
		}
		set(&o, s)
	}
	if handler == nil {
		return b.refuseNil("handler")
	}
	s.ctx, s.cancel = context.WithCancel(b.handlerContext(topic, name))
	err := b.subscribe(topic, name, s, o)
	if err != nil {
		s.cancel()
	}
	return err
}

// refuseNil returns the error for a nil argument. A closed broker is reported first.
func (b *Broker) refuseNil(argument string) error {
	if b.engine.Closed() {
		return broker.ErrClosed
	}
	return &broker.ArgumentError{Argument: argument, Reason: "is nil"}
}

func (b *Broker) subscribe(topic, name string, s *subscriber, o engine.SubscribeOptions) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	lane, err := b.engine.Subscribe(topic, name, s, o)
	if lane != nil {
		b.start(lane)
	}
	return err
}

// Unsubscribe removes a subscription and returns true, or returns false if it
// does not exist. It deletes the offset and the dead letters of the
// subscription, but a group keeps its own. If a call of the handler is in
// progress, its context is canceled; no delivery starts after that. A warning counts the
// messages and dead letters that the subscription loses.
//
// It fails with [broker.ErrInvalidArgument] if a name is malformed, and with
// [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Unsubscribe(topic, name string) (bool, error) {
	return b.engine.Unsubscribe(topic, name)
}

// Publish appends the payload to the topic's log and returns its offset, from 0,
// or [Absent] if the topic does not exist. It does not call handlers.
//
// With a file, Publish waits for the disk. It also waits if the topic is full
// ([Retain]) and a subscription with the policy [Block] has not processed the earliest message. After
// Options.BlockTimeout it fails with [broker.ErrTimedOut]; inside a handler, it
// fails at once.
//
// It fails with [broker.ErrInvalidArgument] if the topic's name is malformed, or
// if the payload is too long, or not valid UTF-8 without Options.Binary, and
// with [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Publish(topic, payload string) (int64, error) {
	offset, err := b.engine.TryPublish(topic, payload)
	if errors.Is(err, broker.ErrTimedOut) && !insideHandler() {
		return b.engine.Publish(topic, payload, b.engine.Options().BlockTimeout)
	}
	return offset, err
}

// TryPublish is [Broker.Publish], but never waits for a subscription: it fails with
// [broker.ErrTimedOut] instead.
func (b *Broker) TryPublish(topic, payload string) (int64, error) {
	return b.engine.TryPublish(topic, payload)
}

// Drain calls the handlers with all waiting messages, on the caller's goroutine,
// and returns how many messages were confirmed. Topics come in the order of
// their creation, and their subscriptions in the order in which they subscribed.
// Each subscription gets its messages until none waits or the handler fails; the
// next Drain offers the failed message again. Subscriptions that another
// goroutine or a surrounding Drain is serving are skipped.
//
// With [Lanes] and [Pool], Drain returns 0 at once. It makes all subscriptions
// continue, including those that wait after a failure. To wait for the handlers,
// call [Broker.WaitIdle].
//
// It fails with [broker.ErrClosed] after [Broker.Close]. If the journal cannot
// save the result of a handler, the message will be offered again; Drain
// continues with the other subscriptions and then returns the journal's error.
func (b *Broker) Drain() (confirmed int, err error) {
	walk, err := b.engine.Drain()
	if walk == nil {
		return 0, err
	}
	var c call
	return c.drain(walk)
}

// WaitIdle waits until no subscription has a message left: each message was
// confirmed, was skipped by a filter, or is a dead letter. With [Synchronous], it does not call
// handlers, but waits until other goroutines have called [Broker.Drain] often
// enough. It does not wait for subscriptions without a handler, which come from
// a journal.
//
// If ctx ends first, the error says what is left. It matches ctx.Err(), and after a deadline also [broker.ErrTimedOut].
// Inside a handler, WaitIdle would wait for itself, so it fails with [broker.ErrTimedOut] at once. It fails with
// [broker.ErrClosed] if the broker is closed.
func (b *Broker) WaitIdle(ctx context.Context) error {
	if insideHandler() {
		ctx = ctxerr.Expired(ctx)
	}
	return b.engine.WaitIdle(ctx)
}

// Seek makes a subscription, or its group, continue at the given offset and
// returns true, or returns false if the subscription does not exist. The
// attempts are counted from 1 again. A warning counts the skipped messages.
//
// It fails with [broker.ErrInvalidArgument] if a name is malformed, or if the
// offset is before the earliest message that the topic keeps for it or after its end, and
// with [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Seek(topic, name string, offset int64) (bool, error) {
	return b.engine.Seek(topic, name, offset)
}

// Offset returns the offset of the next message for a subscription, or [Absent]
// if the subscription does not exist.
func (b *Broker) Offset(topic, name string) (int64, error) { return b.engine.Offset(topic, name) }

// DeadLetters returns all dead letters of a subscription, or of its group,
// oldest first. A subscription that does not exist has none.
func (b *Broker) DeadLetters(topic, name string) ([]DeadLetter, error) {
	kept, err := b.engine.DeadLetters(topic, name)
	deadLetters := make([]DeadLetter, len(kept))
	for i, l := range kept {
		deadLetters[i] = DeadLetter{topic, l.Offset, l.Payload, l.Attempts, l.Error}
	}
	return deadLetters, err
}

// Redeliver offers all dead letters of a subscription, or of its group, again,
// before any other message, and returns how many there are. Their attempts are
// counted from 1 again.
func (b *Broker) Redeliver(topic, name string) (int, error) { return b.engine.Redeliver(topic, name) }

// Discard deletes all dead letters of a subscription, or of its group, and returns how many there were.
func (b *Broker) Discard(topic, name string) (int, error) { return b.engine.Discard(topic, name) }

// Status returns the state of a subscription.
func (b *Broker) Status(topic, name string) (Status, error) {
	s, err := b.engine.Status(topic, name)
	return Status(s), err
}
