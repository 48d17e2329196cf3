package core

// countDuplicates counts records that get the receipt of a duplicate (EX-63). Call it only when that receipt is final:
// a batch that fails drops nothing, and its sender may well repeat it.
func (ids *idState) countDuplicates(n int) {
	if ids.replicated.countsDuplicates() {
		ids.Duplicates += int64(n)
	}
}

// CountDuplicates has the effect of a send whose n records are all duplicates. A file stores this call in place of
// such a send, so that it need not write the records, and other processes need not search their ids.
func (r *Replicated) CountDuplicates(topic string, n int) {
	if t := r.Broker.topics.lookUp(topic); t != nil && t.ids != nil {
		t.ids.countDuplicates(n)
	}
}

// Duplicates returns the number of the records that the topic has dropped as duplicates.
func (v View) Duplicates() int64 {
	if v.topic.ids == nil {
		return 0
	}
	return v.topic.ids.Duplicates
}
