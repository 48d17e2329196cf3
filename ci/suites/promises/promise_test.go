package promises

// A promise is a sentence of the README, or of a page in broker/docs.
type promise struct{ name, page, sentence string }

var promises []*promise

func quote(name, page, sentence string) *promise {
	p := &promise{name, page, sentence}
	promises = append(promises, p)
	return p
}

var (
	noLoss = quote("no loss", "README.md",
		"When workers join or leave, no record is lost or skipped.")
	keptUntilHandled = quote("kept until handled", "README.md",
		"A record is deleted when all groups have handled it.")
	inOrder = quote("in order", "README.md",
		"A group handles the records of a key, or of a partition, in order and one at a time")
	failuresEnd = quote("failures end", "README.md",
		"A record becomes a dead letter if it keeps failing")
	settledIsDone = quote("settled is done", "reference.md",
		"A *group* has settled a record once it is acknowledged or a dead letter.")
	resultsCount = quote("results count", "concepts.md",
		"the running handler finishes, its result counts, and the new owner waits")
	pauseHolds = quote("pause holds", "workers.md",
		"The group then delivers nothing in any process")

	keyHasOnePartition = quote("a key has one partition", "sending.md",
		"Records with the same key go to the same partition")
	neverEarly = quote("never early", "sending.md",
		"It may come later than asked.")
	fullHasACause = quote("full has a cause", "sending.md",
		"A partition is full if a [group is behind]")
	sentOnce = quote("sent once", "ids.md",
		"Only the id counts.")
	cancelInTime = quote("cancel in time", "ids.md",
		"can be cancelled or replaced until it enters its partition")

	historyKeepsUnsettled = quote("the history keeps unsettled records", "history.md",
		"It never drops a record that a group has yet to read")
	historyLasts = quote("the history lasts", "history.md",
		"The time begins when the last group settles the record. So a backlog does not shorten it.")
	historyExpires = quote("the history expires", "history.md",
		"When that time is over, the record is deleted.")
	historyIsSettled = quote("the history is settled", "reference.md",
		"The records that all groups have settled, and that a topic [keeps for a replay]")
	replayRefusesNoSender = quote("a replay refuses no sender", "history.md",
		"Senders can go on during a replay, as long as the history has room.")
	replayHasNoGap = quote("a replay has no gap", "history.md",
		"goes on into the new records without a gap")
	defaultStart = quote("the default start", "history.md",
		"at the first record that some group has not settled")
	startByTime = quote("a start by time", "history.md",
		"at the first record that arrived then or later")
	futureIsTheEnd = quote("the future is the end", "reference.md",
		"A time in the future means the end")
	seekRevokes = quote("a seek revokes", "history.md",
		"A seek takes the records from running handlers")
	seekFailsOnlyToSave = quote("a seek fails only to save a record", "history.md",
		"`seek_to` refuses to go back if an unsettled record is left only in")
	deadLettersStay = quote("dead letters stay", "reference.md",
		"Dead letters stay as they are.")
)
