package cases_test

import (
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/stretchr/testify/require"
)

const (
	future      int64 = 10_000_000_000_000 // later than the end of any delay
	sendClauses       = "EX-15, EX-27, EX-35, EX-40"
)

var sendOperations = []string{"send", "send_many"}

// sendProbes has two values for each option. The reference model supplies the results.
var sendProbes = map[string]struct {
	zero  any    // the default, or the value that a binding could take for a missing time or partition
	value any    // has a visible effect
	needs object // without which the value is invalid
}{
	"time":       {int64(0), int64(5), nil},
	"key":        {"", "k", nil},
	"headers":    {list{}, list{list{"h", "v"}}, nil},
	"partition":  {int64(0), int64(1), nil},
	"timeout":    {int64(0), int64(day), nil},
	"delay":      {int64(0), int64(day), nil},
	"not_before": {int64(0), future, nil},
	"id":         {"", "x", nil},
	"latest":     {false, true, object{"id": "x"}},
}

// sendOptions returns these options with their values, and with a time, which every case must give.
func sendOptions(names ...string) object {
	needed, given := object{"time": sendProbes["time"].value}, object{}
	for _, name := range names {
		needed = merged(needed, sendProbes[name].needs)
		given[name] = sendProbes[name].value
	}
	if given["delay"] != nil { // they exclude each other
		delete(needed, "not_before")
	}
	return merged(needed, given)
}

// sendCall returns the call of send or send_many for one record.
func sendCall(op, topic, payload string, options object) list {
	if op == "send" {
		return list{op, topic, payload, options}
	}
	record, ofBatch := merged(options, object{"payload": payload}), object{"timeout": int64(0)}
	for _, name := range namesOf(surface.SendManyOptions.Fields) {
		if value, given := record[name]; given {
			ofBatch[name] = value
			delete(record, name)
		}
	}
	return list{op, topic, list{record}, ofBatch}
}

// A modelledCase adds steps with the answers of the reference model.
type modelledCase struct {
	*caseFile
	model model.System
}

func (f *caseFile) modelled(t *testing.T) modelledCase {
	m, err := model.New("event", list{int64(2)}, nil)
	require.NoError(t, err)
	return modelledCase{f, m}
}

func (c modelledCase) answer(call list) corpus.Step {
	return corpus.Answer(c.model, corpus.Call{Op: call[0].(string), Args: call[1:]})
}

func (c modelledCase) call(call ...any) {
	if answer := c.answer(call); answer.Raises != "" {
		c.step("%s, raises: %s", call, answer.Raises)
	} else {
		c.step("%s, returns: %s", call, answer.Returns)
	}
}

// observeSend shows the effect of each option except timeout. The second send shows an id, the two times tell delay
// from not_before, and the last send shows latest after the record is published.
func (c modelledCase) observeSend(op string, options object) {
	c.call("create", "t", int64(3))
	c.call("join", "t", "g", "m")
	c.call(sendCall(op, "t", "a", options)...)
	c.call(sendCall(op, "t", "b", options)...)
	c.call("next_at", "t", "g", "m", list{}, int64(9), future-1)
	c.call("next_at", "t", "g", "m", list{}, int64(9), future)
	if options["timeout"] != sendProbes["timeout"].value { // it would wait if the partition is full
		c.call(sendCall(op, "t", "c", options)...)
	}
}

// writtenSendDefaults gives one option its value, and writes all other options as zero.
func (f *caseFile) writtenSendDefaults(t *testing.T, op string, c constructor) {
	zeros := object{}
	for name, p := range sendProbes {
		zeros[name] = p.zero
	}
	for _, name := range namesOf(surface.SendOptions.Fields) {
		p := sendProbes[name]
		f.begin(c, sendClauses, "0, false and empty values mean what they say", "written", c.name, op, "beside", name)
		f.modelled(t).observeSend(op, merged(zeros, p.needs, object{name: p.value}))
	}
}

func (f *caseFile) sendPairs(t *testing.T, op string) {
	names := namesOf(surface.SendOptions.Fields)
	for i, first := range names {
		for _, second := range names[i+1:] {
			f.begin(specified, sendClauses, "neither option hides the other", "pair", op, first, "and", second)
			f.modelled(t).observeSend(op, sendOptions(first, second))
		}
	}
}

// waitingSends pairs timeout with each option on a full topic. All sends share one pause, because no operation shows
// that a send has begun to wait.
func (f *caseFile) waitingSends(t *testing.T, op string) {
	f.begin(specified, "EX-17, EX-27, EX-40, EX-52", "only a delay or latest keeps a send from waiting for room",
		"pair", op, "waits-with-each-option")
	c := f.modelled(t)
	var waiting []string
	for _, name := range namesOf(surface.SendOptions.Fields) {
		options := sendOptions(name, "timeout")
		filler := object{"payload": "a", "time": int64(5)}
		isDelayed := options["delay"] != nil || options["not_before"] != nil
		if isDelayed {
			filler["not_before"] = future
		}
		c.call("create", name, int64(2))
		c.call("create_group", name, "g")
		c.call("send_many", name, list{filler, filler, filler, filler}, object{"timeout": int64(0)})
		if isDelayed || options["latest"] != nil {
			c.call(sendCall(op, name, "b", options)...)
			continue
		}
		options["timeout"] = 8000
		f.step("[start, [note, %s, %s]], returns: null", name, sendCall(op, name, "b", options))
		waiting = append(waiting, name)
	}
	f.pause(90)
	for _, name := range waiting {
		c.call("seek", name, "g", int64(0), int64(2))
		c.call("seek", name, "g", int64(1), int64(2))
		sent := c.answer(sendCall(op, name, "b", sendOptions(name)))
		f.step("[notes, %s, 1], returns: [[%s, %s]]", name, op, sent.Returns)
		c.call("join", name, "g", "m")
		c.call("next_at", name, "g", "m", list{}, int64(9), future)
	}
}
