package engine

// A Journal stores the state of an engine, so that it survives a restart. Calls
// for the same topic come one after the other, calls for different topics may
// come at the same time. When a method returns nil, its change must be stored;
// when it fails, nothing may have changed. A method must not call the engine.
type Journal interface {
	// Load returns the stored state, with the topics in the order of their
	// creation. It is called once, before all other methods.
	Load() ([]KeptTopic, error)

	// CreateTopic stores a new, empty topic.
	CreateTopic(topic string, options TopicOptions) error

	// Append stores the next message of the topic and removes the messages
	// before the offset earliest, which is at most the new message's offset.
	Append(topic string, offset int64, payload string, earliest int64) error

	// Save stores the progress of a cursor, which may be new, adds dead letters, and
	// removes those with the IDs in drop, all in one atomic step.
	Save(topic string, cursor CursorID, progress Progress, add []DeadLetter, drop []int64) error

	// Forget removes a cursor and its dead letters.
	Forget(topic string, cursor CursorID) error

	// Close closes the journal. It is called once, after all other methods.
	Close() error
}

// A SyncDeferrer is a [Journal] that lets the engine wait for the disk outside of its locks, so that publishers share
// their syncs. The journal of package disk is one. Other journals need not be.
type SyncDeferrer interface {
	// DeferSyncs is called once, after Load. From then on, the methods may return before the disk has their change.
	// position returns a number that rises with each change. commit waits until the disk has the changes up to a
	// position; if it fails, all later changes must fail, too. It may be called during and after Close.
	//
	// The engine commits all changes but the outcomes of handlers, and offers a message only after its commit.
	DeferSyncs() (position func() int64, commit func(position int64) error)
}

// A CursorID identifies a cursor: the progress of a subscription or of a group
// in a topic.
type CursorID struct {
	Name  string
	Group bool // whether Name names a group
}

// Progress is the progress of a cursor.
type Progress struct {
	Next     int64 // offset of the next message
	Attempts int   // failed attempts of that message
	Lost     int64 // messages that the topic removed before they were offered

	// The dead letters up to the ID Again are being redelivered. Retries counts the failed
	// attempts of the first of them since its redelivery began.
	Again   int64
	Retries int

	Keeps bool // whether the topic keeps the messages from Next on, beyond its Retain
}

// A DeadLetter is a message that failed in every attempt. [Progress] says whether it is
// being redelivered.
type DeadLetter struct {
	ID       int64 // unique within the cursor, and greater than the IDs of older dead letters
	Offset   int64
	Payload  string
	Attempts int    // failed attempts before it became a dead letter
	Error    string // the error of the last attempt
}

// A KeptTopic is a topic returned by [Journal.Load].
type KeptTopic struct {
	Name     string
	Options  TopicOptions
	Earliest int64 // offset of the first payload, or of the next message if there are no payloads
	Payloads []string
	Cursors  []KeptCursor
}

// A KeptCursor is a cursor returned by [Journal.Load].
type KeptCursor struct {
	ID       CursorID
	Progress Progress
	Letters  []DeadLetter // in ascending order of ID
}
