package model

import (
	"math"
	"slices"
	"unicode/utf16"
	"unicode/utf8"
)

// AssignRules are the decisions of the contract, like [EventRules].
type AssignRules struct {
	// Join converts bytes to an integer, and Split does the reverse (RA-01).
	Join  func(bytes []byte) int64
	Split func(n int64, size int) []byte

	// Since is the first version that has a field. Versions after Latest are read like
	// Latest (RA-01).
	Since  map[string]int64
	Latest int64
	// MayStop reports whether a subscription may end before this field (RA-01).
	MayStop func(field string, version int64) bool
	// Forgives reports whether errors in the last fields of this version make all of
	// them count as missing (RA-01).
	Forgives func(version int64) bool
	// MayRemain reports whether additional bytes are allowed (RA-01).
	MayRemain func(left int) bool

	ReadVersion  Range // RA-02
	Count        Range // RA-02, the length of a list
	StringLength Range // RA-02, in bytes
	RackLength   Range // RA-02; -1 is null
	BytesLength  Range // RA-02; -1 is null
	WriteVersion Range // RA-03
	WrittenText  Range // RA-03, in bytes
	Text         func(string) bool

	// Order sorts the subscribers of a topic (RA-04).
	Order func(a, b AssignMember) int
	// Subscribers returns the members that subscribe to a topic, each once (RA-04,
	// RA-05).
	Subscribers func(topic string, members []AssignMember) []AssignMember
	// Share returns the partitions of member i of m, if there are n partitions (RA-04).
	Share func(n, m, i int64) []int64

	Partitions      Range // RA-06, for one topic
	PartitionsInAll Range // RA-06, for all topics
	// ID reports whether a member id or instance id is valid (RA-06).
	ID func(field, id string) bool
}

// An AssignMember is a member for range_assign. Its instance id may be null.
type AssignMember struct {
	ID       string
	Topics   []string
	Instance *string
}

// CorrectAssignRules returns the rules of the contract.
func CorrectAssignRules() AssignRules {
	return AssignRules{
		Join:            bigEndian,
		Split:           splitBigEndian,
		Since:           map[string]int64{"owned_partitions": 1, "generation_id": 2, "rack_id": 3},
		Latest:          3,
		MayStop:         func(string, int64) bool { return true },
		Forgives:        func(version int64) bool { return version > 3 },
		MayRemain:       func(int) bool { return true },
		ReadVersion:     Range{0, math.MaxInt16},
		Count:           Range{0, math.MaxInt32},
		StringLength:    Range{0, math.MaxInt16},
		RackLength:      Range{-1, math.MaxInt16},
		BytesLength:     Range{-1, math.MaxInt32},
		WriteVersion:    Range{0, 3},
		WrittenText:     Range{0, math.MaxInt16},
		Text:            utf8.ValidString,
		Order:           staticFirst,
		Subscribers:     whoNames,
		Share:           consecutive,
		Partitions:      Range{0, math.MaxInt32},
		PartitionsInAll: Range{0, 10_000_000},
		ID:              func(_, id string) bool { return id != "" },
	}
}

// bigEndian reads a signed integer, highest byte first (RA-01).
func bigEndian(bytes []byte) int64 {
	n := int64(int8(bytes[0]))
	for _, b := range bytes[1:] {
		n = n*256 + int64(b)
	}
	return n
}

// splitBigEndian is the reverse of bigEndian.
func splitBigEndian(n int64, size int) []byte {
	var bytes []byte
	for range size {
		bytes = append([]byte{byte(n)}, bytes...)
		n >>= 8
	}
	return bytes
}

// staticFirst puts members with an instance id first, sorted by that id, then the
// others, sorted by member id (RA-04).
func staticFirst(a, b AssignMember) int {
	switch {
	case a.Instance != nil && b.Instance != nil:
		return byUTF16(*a.Instance, *b.Instance)
	case a.Instance != nil:
		return -1
	case b.Instance != nil:
		return 1
	}
	return byUTF16(a.ID, b.ID)
}

// byUTF16 compares strings like Java (RA-04).
func byUTF16(a, b string) int {
	return slices.Compare(utf16.Encode([]rune(a)), utf16.Encode([]rune(b)))
}

// whoNames returns each member once, even if it names the topic twice (RA-05).
func whoNames(topic string, members []AssignMember) []AssignMember {
	var subscribers []AssignMember
	for _, member := range members {
		if slices.Contains(member.Topics, topic) {
			subscribers = append(subscribers, member)
		}
	}
	return subscribers
}

// consecutive gives every member n div m partitions, and the first n mod m members one
// more (RA-04).
func consecutive(n, m, i int64) []int64 {
	start, size := n/m*i+min(i, n%m), n/m
	if i < n%m {
		size++
	}
	partitions := slices.Grow([]int64(nil), int(size))
	for p := start; p < start+size; p++ {
		partitions = append(partitions, p)
	}
	return partitions
}
