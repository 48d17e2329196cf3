package profile

import (
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// assign has no state. Its specification decodes well-formed subscriptions and assigns ranges, and names no error.
type assign struct{}

func (assign) try(c call, _ Selection) Profile {
	if c.Name == "decode_subscription" && isPlainSubscription(c) || c.Name == "range_assign" && isPlainGroup(c) {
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

// isPlainGroup reports whether the call is valid, and its members have the same order in every language.
func isPlainGroup(c call) bool {
	members, _ := c.arg("members").([]any)
	if slices.ContainsFunc(members, hasKafkasOrder) {
		return false
	}
	// Without topics, the model validates the members but lists no partitions, of which there may be millions.
	m := &model.Assign{Rules: model.CorrectAssignRules()}
	_, wrongMembers := m.Call(c.Name, []any{map[string]any{}, c.arg("members")})
	_, wrongTopics := m.Call(c.Name, []any{c.arg("partitions_by_topic"), []any{}})
	return wrongMembers == nil && wrongTopics == nil
}

// hasKafkasOrder reports whether a member has an instance id, or an id that UTF-16 and UTF-8 may sort differently.
func hasKafkasOrder(member any) bool {
	fields, _ := member.(map[string]any)
	id, _ := fields["id"].(string)
	return fields["instance_id"] != nil || strings.ContainsFunc(id, func(r rune) bool { return r > 0xffff })
}
