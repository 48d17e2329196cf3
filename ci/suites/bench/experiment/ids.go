package main

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"strconv"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
)

const (
	idTopic     = "payments" // its group has no lag, so the file has only the ids
	singleSends = 50_000
	opens       = 41
)

// ids makes a file remember this many ids of handled records. Its figures are:
//
//	filler-more, ...   as in backlog, for the process that sends and handles these records
//	sender-more, ...   the same for a later process that sends more, one at a time
//	open, open-empty   the median time to open this file, and one without ids
func ids(path string, records int) (figures, error) {
	result := figures{}
	for _, role := range []string{"filler", "sender"} {
		if err := result.addProcess(role, path, records); err != nil {
			return nil, err
		}
	}
	return result, timeOpens(map[string]string{"": path, "-empty": path + "-sender"}, result)
}

// timeOpens opens the files in turn. paths has them by the suffix of their figure.
func timeOpens(paths map[string]string, result figures) error {
	times := map[string][]time.Duration{}
	for range opens {
		for suffix, path := range paths {
			began := time.Now()
			b, err := openFile(path)
			if err != nil {
				return err
			}
			times[suffix] = append(times[suffix], time.Since(began))
			if err := b.Close(); err != nil {
				return err
			}
		}
	}
	for suffix, list := range times {
		slices.Sort(list)
		result["open"+suffix] = float64(list[opens/2])
	}
	return nil
}

func fillIDs(b *event.Broker, records int) (time.Duration, error) {
	return sendWithIDs(b, "order-", records, batch)
}

// sendMoreIDs fails unless the file remembers the first id of fillIDs.
func sendMoreIDs(b *event.Broker, records int) (time.Duration, error) {
	longest, err := sendWithIDs(b, "later-", min(records, singleSends), 1)
	if err != nil || records == 0 {
		return longest, err
	}
	receipt, err := b.Send(context.Background(), idTopic, payload, event.SendOptions{ID: "order-0"})
	if err == nil && !receipt.Duplicate {
		err = errors.New("the first id is forgotten")
	}
	return longest, err
}

// sendWithIDs sends records with new ids, this many in a call. The group skips them.
func sendWithIDs(b *event.Broker, prefix string, records, step int) (longest time.Duration, _ error) {
	slog.SetLogLoggerLevel(slog.LevelError) // each seek would warn
	_, err := b.Create(idTopic, 1)
	if err == nil {
		_, err = b.CreateGroup(idTopic, group, event.ByPartition)
	}
	list := make([]event.ProducerRecord, step)
	for sent := 0; err == nil && sent < records; sent += step {
		for i := range list {
			list[i] = event.ProducerRecord{Payload: payload, ID: prefix + strconv.Itoa(sent+i)}
		}
		began := time.Now()
		var receipts []event.Receipt
		receipts, err = b.SendMany(context.Background(), idTopic, list, event.SendManyOptions{})
		longest = max(longest, time.Since(began))
		switch {
		case err != nil:
		case slices.ContainsFunc(receipts, func(r event.Receipt) bool { return r.Duplicate }):
			err = errors.New("a new id counts as a duplicate")
		case (sent+step)%batch == 0 || sent+step >= records:
			_, err = b.Seek(idTopic, group, 0, receipts[step-1].Offset+1)
		}
	}
	return longest, err
}
