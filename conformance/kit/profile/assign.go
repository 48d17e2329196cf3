package profile

import (
	"math"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// assign has no state. Its specification decodes well-formed subscriptions and assigns ranges, and names no error.
type assign struct{}

func (assign) try(c call, _ Profile) Profile {
	decodesPlain := c.Name == "decode_subscription" && isPlainSubscription(c)
	assignsPlain := c.Name == "range_assign" && isPlainGroup(c)
	if decodesPlain || assignsPlain {
		return Core
	}
	return Kafka
}

// isPlainSubscription reports whether the bytes have all fields of their version. Only a later version may have more.
func isPlainSubscription(c call) bool {
	rules := model.CorrectAssignRules()
	rules.MayStop = func(string, int64) bool { return false }
	rules.Forgives = func(int64) bool { return false }
	if bytes, _ := c.arg("bytes").(wire.Bytes); strings.HasPrefix(string(bytes), "\x00\x00") {
		rules.MayRemain = func(left int) bool { return left == 0 }
	}
	_, err := (&model.Assign{Rules: rules}).Call(c.Name, c.args)
	return err == nil
}

// maxPartitions is the largest number of a topic's partitions in the core, because the specification promises no size.
const maxPartitions = 10_000

// isPlainGroup reports whether the call is valid, and has only plain members and sizes.
func isPlainGroup(c call) bool {
	counts, _ := c.arg("partitions_by_topic").(map[string]any)
	for topic, count := range counts {
		if n, _ := count.(int64); n > maxPartitions || isTooLong(topic) {
			return false
		}
	}
	members, _ := c.arg("members").([]any)
	if slices.ContainsFunc(members, needsKafka) {
		return false
	}
	_, err := (&model.Assign{Rules: model.CorrectAssignRules()}).Call(c.Name, c.args)
	return err == nil
}

// needsKafka reports whether a member has an instance id, an id that UTF-16 and UTF-8 may sort differently, or a
// topic that is too long.
func needsKafka(member any) bool {
	fields, _ := member.(map[string]any)
	id, _ := fields["id"].(string)
	topics, _ := fields["topics"].([]any)
	return fields["instance_id"] != nil || strings.ContainsFunc(id, func(r rune) bool { return r > 0xffff }) ||
		slices.ContainsFunc(topics, isTooLong)
}

// isTooLong reports whether no subscription can name the topic.
func isTooLong(topic any) bool {
	name, _ := topic.(string)
	return len(name) > math.MaxInt16
}
