package base

// A DelayEnding is the result of a step of EndDelays, and the argument of the next step (EX-53). So the broker keeps
// nothing for a caller that dies between two steps. Times are in milliseconds since 1970.
type DelayEnding struct {
	Count   int  // number of the records that the step has made due
	HasMore bool // another step must follow

	Due    int64 // the time of the first step, at which all records become due
	Last   int64 // the topic's last sequence number at that time; later records stay as they are
	Series int64 // changes when the topic's sequence numbers begin again

	FromDue, FromSequence int64 // the place at which the next step begins
}
