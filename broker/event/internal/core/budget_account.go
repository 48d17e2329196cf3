package core

import "github.com/eventbroker/eventbroker/broker/event/internal/stored"

// An account counts the bytes of one topic for the broker's budget. Without a budget, it counts nothing.
type account struct {
	budget *budget // of the broker, or nil
	usage  usage   // the topic's part of budget.usage
}

// count adds to the bytes that the topic stores.
func (a *account) count(bytes int) {
	if a.budget != nil {
		a.usage.all += int64(bytes)
		a.budget.usage.all += int64(bytes)
	}
}

// countDeadLetters is count for dead letters.
func (a *account) countDeadLetters(bytes int) {
	a.count(bytes)
	if a.budget != nil {
		a.usage.deadLetters += int64(bytes)
		a.budget.usage.deadLetters += int64(bytes)
	}
}

// countIDs adds this many ids to those that the topic has in their window.
func (a *account) countIDs(n int64) {
	if a.budget != nil {
		a.count(int(n * stored.IDBudget))
		a.budget.ids += n
	}
}

// asIfCancelled calls check while the budget does not count the records.
func (a *account) asIfCancelled(records []*delayedRecord, check func() error) error {
	size := 0
	for _, d := range records {
		size += d.Record.Size()
	}
	a.count(-size)
	defer a.count(size)
	return check()
}
