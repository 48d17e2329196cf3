package event

import "time"

// progress is what a service needs to know about its group.
type progress struct {
	Group    GroupDescription
	InFlight []int  // by partition: the number of records
	Refused  uint64 // set of the partitions whose window is blocked by full dead letters (SV-06)
	Delayed  int
	NextDue  time.Time
}

func (b *Broker) progress(topic, group string) (progress, error) {
	t, g, err := b.lockGroup(topic, group)
	if err != nil {
		return progress{}, err
	}
	defer t.mu.Unlock()
	if g == nil {
		return progress{}, unknownGroup(group)
	}
	p := progress{Group: t.describeGroup(g), InFlight: make([]int, len(t.partitions)), Delayed: t.delays.len(), NextDue: t.delays.firstDue()}
	for _, i := range indices(g.inFlight) {
		p.InFlight[i] = 1
	}
	for i := 0; g.keyed != nil && i < len(t.partitions); i++ {
		w := &g.keyed.windows[i]
		refused := t.opensAt(g, i) == never
		for _, s := range w.slots {
			if s.holder != nil {
				p.InFlight[i]++
			}
			refused = refused && (s.Refused || s.Key != 0 && w.byKey[s.Key] != s)
		}
		if refused {
			p.Refused |= bit(i)
		}
	}
	return p, nil
}
