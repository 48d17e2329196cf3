package base

// GivenUp counts the unhandled records that a seek, a deletion or the start of a topic's only group has given up
// (EX-59).
type GivenUp struct {
	Records     int // a record counts once for each group that has not settled it
	Delayed     int
	DeadLetters int
}

// Found is the result of a seek in one partition, and of a deletion. Below level 8, it has the bytes of a bool.
type Found struct {
	Exists  bool    // the group or the topic existed
	GivenUp GivenUp `level:"8"`
}

// Moved is the result of a seek to a start. Below level 8, it has the bytes of a number.
type Moved struct {
	Lag     int64
	GivenUp GivenUp `level:"8"`
}
