package event

import (
	"fmt"
	"math"
	"reflect"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

var importSettings = remote.Settings{Limit: 8, Limits: broker.Limits{MaxPayload: 100, MaxBytes: 1 << 20}}

// richImage returns the bytes of an image that has every kind of part.
func richImage(t *testing.T) []byte {
	b, d, _ := connectDirectly(importSettings.Limit, Options(importSettings.Limits))
	now := time.UnixMilli(1000)
	must(b.Create("t", 2))
	must(b.JoinWith("t", "p", "m", Rules{}))
	must(b.JoinWith("t", "k", "m", Rules{Order: ByKey}))
	for i := range 8 {
		o := SendOptions{Key: []string{"a", "a", "a", "b"}[i%4], Partition: new(i / 6), Time: now, Headers: []Header{{"h", "v"}}}
		must(b.Send(t.Context(), "t", "x", o))
	}
	must(b.Send(t.Context(), "t", "later", SendOptions{NotBefore: now.Add(time.Hour), Time: now}))
	for _, group := range []string{"p", "k"} {
		for _, outcome := range []Outcome{Reject, Reject, Reject, Retry} {
			r := must(b.NextAt("t", group, "m", nil, 1, now)).Records[0]
			must(b.SettleWith("t", group, "m", r.Settle(outcome), "why", now))
		}
		must(b.NextAt("t", group, "m", nil, 4, now))
		must(b.Redeliver("t", group, Deliveries(must(b.DeadLetters("t", group)))[1:]))
		must(b.NextAt("t", group, "m", nil, 4, now))
	}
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
	case reflect.Bool:
		set(!v.Bool())
	case reflect.String:
		text := v.String()
		set("", text+"\xff", text[:len(text)/2])
		for i := 0; i < len(text); i += word {
			set(text[:i] + "\x09" + text[i+1:])
		}
	case reflect.Pointer:
		if set(reflect.Zero(v.Type()).Interface(), reflect.New(v.Type().Elem()).Interface()); !v.IsNil() {
			eachFault(v.Elem(), path, try)
		}
	case reflect.Slice:
		set(reflect.Zero(v.Type()).Interface(), reflect.AppendSlice(v.Slice3(0, v.Len(), v.Len()), v).Interface(), reflect.MakeSlice(v.Type(), 1, 1).Interface())
		for i := range v.Len() {
			eachFault(v.Index(i), fmt.Sprint(path, "[", i, "]"), try)
		}
	case reflect.Map:
		set(reflect.Zero(v.Type()).Interface())
		for _, key := range v.MapKeys() {
			element := reflect.New(v.Type().Elem()).Elem()
			element.Set(v.MapIndex(key))
			eachFault(element, fmt.Sprint(path, "[", key, "]"), func(path string) { v.SetMapIndex(key, element); try(path) })
			v.SetMapIndex(key, element)
		}
	default:
		for i := range v.NumField() {
			eachFault(v.Field(i), path+"."+v.Type().Field(i).Name, try)
		}
	}
}

// useUp reads and acknowledges everything.
func useUp(t *testing.T, b *Broker, local *Broker) {
	for topic, status := range must(b.InspectAll()) {
		for _, g := range status.Groups {
			must(b.Pending(topic, g.Name, MaxPage))
			must(b.JoinWith(topic, g.Name, "m", Rules{Order: g.Order}))
			must(b.Redeliver(topic, g.Name, Deliveries(must(b.Failures(topic, g.Name)))))
			for taken := (Taken{Records: []ConsumerRecord{{}}}); len(taken.Records) > 0; {
				taken = must(b.NextAt(topic, g.Name, "m", nil, MaxRecords, time.Unix(latest, 0)))
				for _, r := range taken.Records {
					r.Header(r.Key())
					require.Equal(t, Settled, must(b.SettleWith(topic, g.Name, "m", r.Settle(Ack), "", time.Time{})))
				}
				require.NoError(t, local.check())
			}
		}
	}
}

// A backup with a right checksum can have any content, and every replica would crash at the same entry (MV-04).
func TestImport_RefusesAMalformedImageOrKeepsTheInvariants(t *testing.T) {
	var rich image
	require.NoError(t, codec.Latest.Decode(richImage(t), &rich))
	accepted, refused := 0, 0
	try := func(path string) {
		var faulty image
		require.NoError(t, codec.Latest.Decode(codec.Latest.Append(nil, &rich), &faulty))
		b, d, _ := connectDirectly(importSettings.Limit, Options(importSettings.Limits))
		defer func() { require.Nil(t, recover(), path) }()
		if err := d.machine.Import(&faulty); err != nil {
			require.ErrorIs(t, err, broker.ErrDamaged, path)
			require.False(t, d.machine.HasTopics(), path)
			refused++
		} else if _, err := d.machine.Fit(importSettings); err == nil {
			require.NoError(t, d.machine.broker.check(), path)
			useUp(t, b, d.machine.broker)
			accepted++
		}
	}
	try("no fault")
	require.Equal(t, 1, accepted)
	eachFault(reflect.ValueOf(&rich).Elem(), "image", try)
	require.Positive(t, refused)
}
