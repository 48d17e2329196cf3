package problem

import (
	"fmt"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

// Bytes returns what all topics count for max_bytes, and that limit. Both are 0 without a limit or without topics.
func Bytes(all map[string]base.TopicStatus) (used, limit int64) {
	for _, t := range all {
		used += t.UsedBytes
		limit = t.BrokerMaxBytes
	}
	return used, limit
}

// checkBytes warns of max_bytes (EX-58), unless one of the topics reports that limit as the problem full.
func (f *finder) checkBytes(topics []topic) {
	isBlocked := func(t topic) bool { return t.Blocked.ByBytes > 0 }
	if f.maxBytes == 0 || f.usedBytes < f.maxBytes-f.maxBytes/5 || slices.ContainsFunc(topics, isBlocked) {
		return
	}
	p := base.Problem{
		Kind: base.ProblemNearlyFull,
		Text: fmt.Sprintf("The broker stores %s, and its max_bytes is %s. At that limit, senders wait or fail.",
			figure.Size(f.usedBytes), figure.Size(f.maxBytes)),
		Advice: f.bytesAdvice(),
	}
	if ofIDs := f.ids * idBytes; ofIDs*2 >= f.usedBytes {
		p.Text += fmt.Sprintf(" Remembered ids take %s.", figure.Size(ofIDs))
		p.Advice = f.adviseOnIDs() + " " + p.Advice
	}
	f.add(p)
}
