package main

import (
	"errors"
	"slices"
	"sync"
)

// A plainBroker has publish, poll and ack as the contract specifies them, behind one lock.
type plainBroker struct {
	mu     sync.Mutex
	topics map[string]*plainTopic
}

type plainTopic struct {
	logs   []plainLog // by partition
	groups map[string]*plainGroup
}

type plainLog struct {
	first    int64 // the offset of the first payload
	payloads []string
}

type plainGroup struct {
	members   []string // sorted
	committed []int64  // by partition
	inFlight  []bool
}

type plainRecord struct {
	topic     string
	partition int
	offset    int64
	payload   string
}

var errInvalid = errors.New("invalid argument")

// plainCalls does the same as calls with a plainBroker.
func plainCalls(threads int) sender {
	members := nameMembers(threads)
	billing := &plainGroup{members, make([]int64, threads), make([]bool, threads)}
	orders := &plainTopic{make([]plainLog, threads), map[string]*plainGroup{group: billing}}
	b := &plainBroker{topics: map[string]*plainTopic{topic: orders}}
	return share(threads, func(p int, payload string, count int) {
		for range count {
			must(b.publish(topic, p, payload))
			r := must(b.poll(topic, group, members[p], 1))[0]
			handle(r.payload)
			must(b.ack(topic, group, members[p], p, r.offset))
		}
	})
}

func isName(name string) bool {
	for _, c := range []byte(name) {
		switch {
		case 'a' <= c && c <= 'z', 'A' <= c && c <= 'Z', '0' <= c && c <= '9', c == '_', c == '-':
		default:
			return false
		}
	}
	return name != "" && len(name) <= 64
}

func (t *plainTopic) has(partition int) bool {
	return t != nil && partition >= 0 && partition < len(t.logs)
}

func (g *plainGroup) isOwner(member string, partition int) bool {
	return g != nil && len(g.members) > 0 && g.members[partition%len(g.members)] == member
}

func (b *plainBroker) publish(topic string, partition int, payload string) (int64, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	t := b.topics[topic]
	if !t.has(partition) || len(payload) > 1024 {
		return 0, errInvalid
	}
	l := &t.logs[partition]
	if len(l.payloads) == capacity {
		return -1, nil
	}
	l.payloads = append(l.payloads, payload)
	return l.first + int64(len(l.payloads)) - 1, nil
}

func (b *plainBroker) poll(topic, group, member string, limit int) (records []plainRecord, _ error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	t := b.topics[topic]
	hasNames := t != nil && isName(group) && isName(member)
	if !hasNames || limit < 1 || limit > 64 {
		return nil, errInvalid
	}
	g := t.groups[group]
	for p := 0; p < len(t.logs) && len(records) < limit; p++ {
		if !g.isOwner(member, p) || g.inFlight[p] {
			continue
		}
		if unread := t.logs[p].payloads[g.committed[p]-t.logs[p].first:]; len(unread) > 0 {
			g.inFlight[p] = true
			records = append(records, plainRecord{topic, p, g.committed[p], unread[0]})
		}
	}
	return records, nil
}

func (b *plainBroker) ack(topic, group, member string, partition int, offset int64) (bool, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	t := b.topics[topic]
	hasNames := isName(group) && isName(member)
	if !hasNames || !t.has(partition) || offset < 0 {
		return false, errInvalid
	}
	g := t.groups[group]
	if !g.isOwner(member, partition) || !g.inFlight[partition] || g.committed[partition] != offset {
		return false, nil
	}
	g.inFlight[partition] = false
	g.committed[partition]++
	for _, other := range t.groups {
		if other.committed[partition] <= offset {
			return true, nil
		}
	}
	l := &t.logs[partition]
	l.payloads = slices.Delete(l.payloads, 0, 1)
	l.first++
	return true, nil
}
