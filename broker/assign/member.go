package assign

import (
	"cmp"
	"unicode/utf8"
)

// A Member is a member of a consumer group.
type Member struct {
	ID         string   // unique and not empty
	InstanceID *string  // group instance ID of a static member, unique and not empty; otherwise nil
	Topics     []string // topics to which the member subscribes, in any order
}

// Compare compares members in Kafka's order, for use with [slices.SortFunc]:
// first those with an instance ID, by that ID, then the others by member ID. IDs
// are compared like strings in Java, by UTF-16 code units. They must be valid
// UTF-8.
func (m Member) Compare(other Member) int {
	switch {
	case m.InstanceID != nil && other.InstanceID != nil:
		return compareUTF16(*m.InstanceID, *other.InstanceID)
	case m.InstanceID != nil:
		return -1
	case other.InstanceID != nil:
		return 1
	}
	return compareUTF16(m.ID, other.ID)
}

// compareUTF16 compares valid UTF-8 as Java compares strings.
func compareUTF16(a, b string) int {
	for i := range min(len(a), len(b)) {
		if a[i] != b[i] {
			return cmp.Compare(utf16Order(a[i]), utf16Order(b[i]))
		}
	}
	return cmp.Compare(len(a), len(b))
}

// utf16Order maps a byte of UTF-8 so that bytes sort like UTF-16 code units. The two orders differ only for U+E000
// through U+FFFF (first byte EE or EF), which in UTF-16 come after the characters above U+FFFF (first byte F0 to F4).
func utf16Order(c byte) byte {
	if c == 0xEE || c == 0xEF {
		return c | 0x10
	}
	return c
}

// checkMembers validates the members (RA-06). Errors name a member by its index,
// because its ID may be invalid.
func checkMembers(members []Member) error {
	ids := make(map[string]int, len(members))
	instances := make(map[string]int)
	for i, m := range members {
		if err := checkID("id", m.ID, i, ids); err != nil {
			return err
		}
		if m.InstanceID != nil {
			if err := checkID("instance_id", *m.InstanceID, i, instances); err != nil {
				return err
			}
		}
		for j, topic := range m.Topics {
			if !utf8.ValidString(topic) {
				return argumentError("members", "topics[%d] of member %d is not valid UTF-8", j, i)
			}
		}
	}
	return nil
}

// checkID validates an ID of member i and adds it to owners.
func checkID(name, id string, i int, owners map[string]int) error {
	if id == "" {
		return argumentError("members", "%s of member %d is empty", name, i)
	}
	if !utf8.ValidString(id) {
		return argumentError("members", "%s of member %d is not valid UTF-8", name, i)
	}
	if owner, used := owners[id]; used {
		return argumentError("members", "%s of member %d is that of member %d too", name, i, owner)
	}
	owners[id] = i
	return nil
}
