package machine_test

import (
	"fmt"
	"math"
	"reflect"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/machine"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

var importSettings = remote.Settings{Limit: 8, Limits: broker.Limits{MaxPayload: 100, MaxBytes: 1 << 20}}

// richSnapshot returns the bytes of a snapshot that has every kind of part.
func richSnapshot(t *testing.T) []byte {
	b, d, _ := connectDirectly(importSettings.Limit, event.Options(importSettings.Limits))
	now := time.UnixMilli(1000)
	block.Must(b.Create("t", 2))
	block.Must(b.Retain("t", event.Retention{Duration: time.Hour, MaxBytes: 300}))
	block.Must(b.JoinWith("t", "p", "m", event.Rules{}))
	block.Must(b.JoinWith("t", "k", "m", event.Rules{Order: event.ByKey}))
	for i := range 8 {
		o := event.SendOptions{Key: []string{"a", "a", "a", "b"}[i%4], Partition: new(i / 6), Time: now}
		o.Headers = []event.Header{{Name: "h", Value: "v"}}
		o.ID = map[int]string{1: "first", 7: "last"}[i]
		block.Must(b.Send(t.Context(), "t", "x", o))
	}
	later := event.SendOptions{NotBefore: now.Add(time.Hour), Time: now, ID: "later"}
	block.Must(b.Send(t.Context(), "t", "later", later))
	for _, group := range []string{"p", "k"} {
		for _, outcome := range []event.Outcome{event.Reject, event.Reject, event.Reject, event.Retry} {
			r := block.Must(b.NextAt("t", group, "m", nil, 1, now)).Records[0]
			block.Must(b.SettleWith("t", group, "m", r.Settle(outcome), "why", now))
		}
		block.Must(b.NextAt("t", group, "m", nil, 4, now))
		block.Must(b.Redeliver("t", group, event.Deliveries(block.Must(b.Failures("t", group)))[1:]))
		block.Must(b.NextAt("t", group, "m", nil, 4, now))
	}
	block.Must(b.Seek("t", "p", 1, 0))
	block.Must(b.Pause("t", "p"))
	require.Positive(t, block.Must(b.Describe("t")).Partitions[1].Earliest, "the group is in the history")
	return codec.Latest.Append(nil, d.machine.Snapshot())
}

// eachFault changes one part of the value after the other, calls try, and undoes the change.
func eachFault(v reflect.Value, path string, try func(path string)) {
	old := reflect.New(v.Type()).Elem()
	old.Set(v)
	set := func(values ...any) {
		for _, value := range values {
			v.Set(reflect.ValueOf(value).Convert(v.Type()))
			try(fmt.Sprintf("%s = %.40v", path, value))
			v.Set(old)
		}
	}
	switch v.Kind() {
	case reflect.Int, reflect.Int32, reflect.Int64:
		set(-1, 0, v.Int()-1, v.Int()+1, 64, math.MaxInt32, int64(math.MaxInt64))
	case reflect.Uint64:
		set(0, 3, uint64(math.MaxUint64))
	case reflect.Uint8:
		set(v.Uint() ^ 0x41)
	case reflect.Bool:
		set(!v.Bool())
	case reflect.String:
		text := v.String()
		set("", text+"\xff", text[:len(text)/2])
		for i := 0; i < len(text); i += 8 {
			set(text[:i] + "\x09" + text[i+1:])
		}
	case reflect.Pointer:
		set(reflect.Zero(v.Type()).Interface(), reflect.New(v.Type().Elem()).Interface())
		if !v.IsNil() {
			eachFault(v.Elem(), path, try)
		}
	case reflect.Slice:
		doubled := reflect.AppendSlice(v.Slice3(0, v.Len(), v.Len()), v)
		set(reflect.Zero(v.Type()).Interface(), doubled.Interface(), reflect.MakeSlice(v.Type(), 1, 1).Interface())
		for i := range v.Len() {
			eachFault(v.Index(i), fmt.Sprint(path, "[", i, "]"), try)
		}
	case reflect.Map:
		set(reflect.Zero(v.Type()).Interface())
		for _, key := range v.MapKeys() {
			element := reflect.New(v.Type().Elem()).Elem()
			element.Set(v.MapIndex(key))
			eachFault(element, fmt.Sprint(path, "[", key, "]"), func(path string) {
				v.SetMapIndex(key, element)
				try(path)
			})
			v.SetMapIndex(key, element)
		}
	default:
		for i := range v.NumField() {
			eachFault(v.Field(i), path+"."+v.Type().Field(i).Name, try)
		}
	}
}

// useUp reads and acknowledges everything.
func useUp(t *testing.T, b *event.Broker, m remote.Machine) {
	for topic, status := range block.Must(b.InspectAll()) {
		block.Must(b.SetIDWindow(topic, 0))
		for _, id := range []string{"first", "last", "later"} {
			_, _ = b.Send(t.Context(), topic, "", event.SendOptions{ID: id}) // the topic may be full
		}
		for _, g := range status.Groups {
			block.Must(b.Resume(topic, g.Name))
			block.Must(b.Pending(topic, g.Name, event.MaxPage))
			block.Must(b.JoinWith(topic, g.Name, "m", event.Rules{Order: g.Order}))
			block.Must(b.Redeliver(topic, g.Name, event.Deliveries(block.Must(b.Failures(topic, g.Name)))))
			for taken := (event.Taken{Records: []event.ConsumerRecord{{}}}); len(taken.Records) > 0; {
				taken = block.Must(b.NextAt(topic, g.Name, "m", nil, event.MaxRecords, time.Unix(base.MaxSeconds, 0)))
				for _, r := range taken.Records {
					r.Header(r.Key() + r.ID())
					result := block.Must(b.SettleWith(topic, g.Name, "m", r.Settle(event.Ack), "", time.Time{}))
					require.Equal(t, event.Settled, result)
				}
				require.NoError(t, machine.CheckInvariants(m))
			}
		}
		block.Must(b.CreateGroup(topic, "new", event.Start(1)))
		block.Must(b.Retain(topic, event.Retention{}))
		block.Must(b.SeekTo(topic, "new", event.End))
		require.NoError(t, machine.CheckInvariants(m))
	}
}

// A backup with a right checksum can have any content, and every replica would crash at the same entry (MV-04).
func TestImport_RefusesAMalformedSnapshotOrKeepsTheInvariants(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	var rich stored.State
	require.NoError(t, codec.Latest.Decode(richSnapshot(t), &rich))
	var accepted, refused int
	try := func(path string) {
		var faulty stored.State
		require.NoError(t, codec.Latest.Decode(codec.Latest.Append(nil, &rich), &faulty))
		b, d, _ := connectDirectly(importSettings.Limit, event.Options(importSettings.Limits))
		defer func() { require.Nil(t, recover(), path) }()
		if err := d.machine.Import(&faulty); err != nil {
			require.ErrorIs(t, err, broker.ErrDamaged, path)
			require.False(t, d.machine.HasTopics(), path)
			refused++
		} else if _, err := d.machine.Fit(importSettings); err == nil {
			require.NoError(t, machine.CheckInvariants(d.machine), path)
			useUp(t, b, d.machine)
			accepted++
		}
	}
	try("no fault")
	require.Equal(t, 1, accepted)
	eachFault(reflect.ValueOf(&rich).Elem(), "snapshot", try)
	require.Positive(t, refused)

	rich.Topics["t"].History.MaxBytes = 0
	_, d, _ := connectDirectly(importSettings.Limit, event.Options(importSettings.Limits))
	require.NoError(t, d.machine.Import(&rich))
	_, err := d.machine.Fit(importSettings)
	require.NoError(t, err)
	unbounded := importSettings
	unbounded.Limits.MaxBytes = 0
	_, err = d.machine.Fit(unbounded)
	require.ErrorContains(t, err, `topic "t" is limited only by time`)
}

// Otherwise the record would be malformed when it has entered the log with its due time (MV-04).
func TestImport_RefusesADelayedRecordThatCannotGetADueTime(t *testing.T) {
	rich := decodeState(richSnapshot(t))
	later := &rich.Topics["t"].Delays.Partitions[0].Records[0].Record
	for _, *later = range []stored.Record{later.WithDue(2000), {Text: "no attributes"}} {
		_, d, _ := connectDirectly(importSettings.Limit, event.Options(importSettings.Limits))
		require.ErrorIs(t, d.machine.Import(rich), broker.ErrDamaged)
	}
}
