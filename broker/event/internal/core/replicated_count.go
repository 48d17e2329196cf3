package core

// idsForRecord is how many ids take about as much room as a record.
const idsForRecord = 16

// Records implements [remote.Counter].
func (r *Replicated) Records() (n int) {
	for _, t := range r.Broker.topics.all() {
		n += t.delays.len() + int(t.ids.count()/idsForRecord)
		for i := range t.partitions {
			n += t.partitions[i].log.Len()
			for _, g := range t.groupList {
				n += g.window(i).records + g.deadLettersIn(i)
			}
		}
	}
	return n
}
