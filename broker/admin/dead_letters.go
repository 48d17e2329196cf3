package admin

import (
	"cmp"
	"context"
	"iter"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/event"
)

// chunk is the number of dead letters that one call reads or changes. It is small, so that workers wait only briefly.
const chunk = event.MaxPage

// firstChunk is the number of dead letters that [Letters] reads first. Most callers show no more.
const firstChunk = 32

// HasReason reports whether the reason of the dead letter contains the text. A text with a backslash may also be a part
// of the reason as [Printable] shows it.
func HasReason(f event.Failure, text string) bool {
	return strings.Contains(f.Reason, text) ||
		(strings.Contains(text, `\`) && strings.Contains(Printable(f.Reason), text))
}

// Letters returns the group's dead letters whose reason contains the text, and whose delivery number is above after, in
// the order of these numbers. It reads them in pages, and ends after an error of the broker or of ctx.
func Letters(
	ctx context.Context, b *event.Broker, topic, group, reason string, after int64,
) iter.Seq2[event.Failure, error] {
	return func(yield func(event.Failure, error) bool) {
		for last, size := after, firstChunk; ctx.Err() == nil; size = min(4*size, chunk) {
			page, err := b.FailuresAfter(topic, group, last, size)
			if err != nil {
				yield(event.Failure{}, err)
			}
			if len(page) == 0 {
				return
			}
			for _, deadLetter := range page {
				if HasReason(deadLetter, reason) && !yield(deadLetter, nil) {
					return
				}
			}
			last = page[len(page)-1].Record.Delivery
		}
		yield(event.Failure{}, ctx.Err())
	}
}

// Numbers returns the delivery numbers of all [Letters] with this reason. With them, a program can report how many dead
// letters it will change, and leave later dead letters unchanged.
func Numbers(ctx context.Context, b *event.Broker, topic, group, reason string) (numbers []int64, err error) {
	for deadLetter, err := range Letters(ctx, b, topic, group, reason, 0) {
		if err != nil {
			return nil, err
		}
		numbers = append(numbers, deadLetter.Record.Delivery)
	}
	return numbers, nil
}

// A ReasonCount is the number of dead letters with one reason.
type ReasonCount struct {
	Count  int    `json:"count"`
	Reason string `json:"reason"`
}

// CountReasons counts dead letters, such as the [Letters], by their reason. The most frequent reason comes first. The
// list is nil only after an error.
func CountReasons(letters iter.Seq2[event.Failure, error]) ([]ReasonCount, error) {
	counts := map[string]int{} // reason -> dead letters
	for deadLetter, err := range letters {
		if err != nil {
			return nil, err
		}
		counts[deadLetter.Reason]++
	}
	reasons := make([]ReasonCount, 0, len(counts))
	for reason, count := range counts {
		reasons = append(reasons, ReasonCount{count, reason})
	}
	slices.SortFunc(reasons, func(a, b ReasonCount) int {
		return cmp.Or(b.Count-a.Count, strings.Compare(a.Reason, b.Reason))
	})
	return reasons, nil
}

// Redeliver is [event.Broker.Redeliver] in short calls, between which workers go on. If a call fails or ctx ends,
// it still returns how many dead letters the earlier calls have found.
func Redeliver(ctx context.Context, b *event.Broker, topic, group string, numbers []int64) (int, error) {
	return inChunks(ctx, numbers, func(some []int64) (int, error) { return b.Redeliver(topic, group, some) })
}

// Discard is [Redeliver] for [event.Broker.Discard].
func Discard(ctx context.Context, b *event.Broker, topic, group string, numbers []int64) (int, error) {
	return inChunks(ctx, numbers, func(some []int64) (int, error) { return b.Discard(topic, group, some) })
}

func inChunks(ctx context.Context, numbers []int64, change func([]int64) (int, error)) (found int, err error) {
	for some := range slices.Chunk(numbers, chunk) {
		if err := ctx.Err(); err != nil {
			return found, err
		}
		n, err := change(some)
		found += n
		if err != nil {
			return found, err
		}
	}
	return found, nil
}
