package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
)

const (
	seeks       = 200
	visitSize   = 100 * batch // records that a visitor sends and handles
	recordBytes = 32 + 24     // that a history counts for a record of sendAndHandle, beside its payload
)

// timeOf returns the time of the nth record. Each is a millisecond after the one before, and all are in the past, because
// a seek refuses a later time.
func timeOf(n int) time.Time { return time.UnixMilli(1_700_000_000_000 + int64(n)) }

// history makes a file keep this many handled records, in 64 partitions. Its figures are:
//
//	keeper-more, ...    as in backlog, for the process that sends and handles these records
//	visitor-more, ...   the same for a later process that sends and handles more, seeks, and replays
func history(path string, records int) (figures, error) {
	result := figures{}
	for _, role := range []string{"keeper", "visitor"} {
		if err := result.addProcess(role, path, records); err != nil {
			return nil, err
		}
	}
	return result, nil
}

// search makes a file keep this many handled records. Its figure seek is the CPU time of a seek to a random time. Each
// seek is made twice, and the second counts, because the system may cache only the smaller of two files whole.
func search(path string, partitions, records int) (_ figures, err error) {
	b, err := openFile(path)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	if _, err := b.Create(topic, partitions); err != nil {
		return nil, err
	}
	if _, err := keep(b, records); err != nil { // its first join creates the group
		return nil, err
	}
	result := figures{}
	for range 2 {
		same := rand.New(rand.NewPCG(1, 1))
		result["seek"], err = meanCPU(seeks, func() error { return seekToRecord(b, same.IntN(records), records) })
		if err != nil {
			return nil, err
		}
	}
	return result, nil
}

// meanCPU returns the CPU time of this process for one call of do.
func meanCPU(times int, do func() error) (float64, error) {
	before := cpuTime(os.Getpid())
	for range times {
		if err := do(); err != nil {
			return 0, err
		}
	}
	return float64(cpuTime(os.Getpid())-before) / float64(times), nil
}

// seekAnywhere seeks to a random record of keep.
func seekAnywhere(b *event.Broker, records int) error {
	return seekToRecord(b, rand.N(records), records+visitSize)
}

// seekToRecord seeks to the time of the nth record, and fails unless the group then lags by the right number.
func seekToRecord(b *event.Broker, n, records int) error {
	lag, err := b.SeekTo(topic, group, event.StartAt(timeOf(n)))
	if err == nil && lag != int64(records-n) {
		err = fmt.Errorf("the lag from record %d of %d on is %d", n, records, lag)
	}
	return err
}

func keep(b *event.Broker, records int) (time.Duration, error) {
	if _, err := b.Retain(topic, event.Retention{Duration: 24 * time.Hour}); err != nil {
		return 0, err
	}
	return sendAndHandle(b, 0, records)
}

// visit sends and handles records after keep has run. If there is a history, it then seeks to random times, and
// handles its own records again.
func visit(b *event.Broker, records int) (time.Duration, error) {
	longest, err := sendAndHandle(b, records, visitSize)
	if err != nil || records == 0 {
		return longest, err
	}
	for range seeks {
		began := time.Now()
		if err := seekAnywhere(b, records); err != nil {
			return 0, err
		}
		longest = max(longest, time.Since(began))
	}
	if err := seekToRecord(b, records, records+visitSize); err != nil {
		return 0, err
	}
	replaying, err := drain(b, visitSize)
	return max(longest, replaying), err
}

// sendAndHandle sends this many records, beginning with the time of the first. The group handles each batch.
func sendAndHandle(b *event.Broker, first, records int) (longest time.Duration, _ error) {
	list := make([]event.ProducerRecord, batch)
	for sent := 0; sent < records; sent += batch {
		list = list[:min(batch, records-sent)]
		for i := range list {
			list[i] = event.ProducerRecord{Payload: payload, Time: timeOf(first + sent + i)}
		}
		began := time.Now()
		if _, err := b.SendMany(context.Background(), topic, list, event.SendManyOptions{}); err != nil {
			return 0, err
		}
		sending := time.Since(began)
		handling, err := drain(b, len(list))
		if err != nil {
			return 0, err
		}
		longest = max(longest, sending, handling)
	}
	return longest, nil
}

// trimmed passes records through a file whose history has room for this many. Its figures are sizes in MB:
//
//	limit         of the history
//	kept          the history at the end
//	early, late   the largest size of the open file until three times the limit has passed, and until six times
func trimmed(path string, records int) (_ figures, err error) {
	b, err := openFile(path)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	if err := createGroup(b); err != nil {
		return nil, err
	}
	limit := int64(records * (recordBytes + len(payload)))
	if _, err := b.Retain(topic, event.Retention{MaxBytes: limit}); err != nil {
		return nil, err
	}
	result := figures{"limit": float64(limit) / megabyte}
	for sent := 0; sent < 6*records; sent += batch {
		if _, err := sendAndHandle(b, sent, batch); err != nil {
			return nil, err
		}
		size, err := fileSize(path)
		if err != nil {
			return nil, err
		}
		result["late"] = max(result["late"], size)
		if sent < 3*records {
			result["early"] = result["late"]
		}
	}
	h, err := b.History(topic)
	result["kept"] = float64(h.Bytes) / megabyte
	return result, err
}
