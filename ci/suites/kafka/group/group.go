// Package group draws random consumer groups, for comparisons with other range
// assignors (RA-04).
//
// All assignors should agree on these groups. No member names a topic twice, because some
// assignors count it twice, and subscriptions have only the fields of their version.
package group

import (
	"math/rand/v2"
	"slices"

	"github.com/eventbroker/eventbroker/broker/assign"
)

// Letters of names. There are few, so that names often begin alike.
const (
	// BelowSurrogates has letters whose order is the same in UTF-8 and in UTF-16.
	BelowSurrogates = "0129aAz-_.\x7f\u0080é\u07FF\u0800\u4E00\uD7FF"
	// All also has letters whose order is different in UTF-16.
	All = BelowSurrogates + "\uE000\uEFFF\uF000\uFB01\uFFFF\U00010000\U0001F600\U0010FFFF"
)

// Limits of a group.
const (
	maxTopics     = 6
	maxMembers    = 12
	maxPartitions = 30
	maxName       = 5 // letters
	maxUserData   = 8 // bytes
)

// A Group has the input of a range assignor.
type Group struct {
	Partitions map[string]int // topic => number of partitions
	Members    []Member
}

// A Member is a member with the subscription that it sends when it joins.
type Member struct {
	assign.Member
	Subscription assign.Subscription
}

// AssignMembers returns the members for [assign.Range].
func (g Group) AssignMembers() []assign.Member {
	members := make([]assign.Member, len(g.Members))
	for i, m := range g.Members {
		members[i] = m.Member
	}
	return members
}

// New draws a group. Its names consist of the letters.
func New(seed uint64, letters string) Group {
	d := drawer{rand.New(rand.NewPCG(seed, 0)), []rune(letters)}
	topics := d.names(1 + d.IntN(maxTopics))
	g := Group{Partitions: d.partitions(topics)}
	count := 1 + d.IntN(maxMembers)
	ids, instances := d.names(count), d.names(count)
	for i, id := range ids {
		s := d.subscription(topics)
		m := assign.Member{ID: id, Topics: s.Topics}
		if d.IntN(3) == 0 {
			m.InstanceID = &instances[i]
		}
		g.Members = append(g.Members, Member{m, s})
	}
	return g
}

type drawer struct {
	*rand.Rand
	letters []rune
}

// partitions draws the number of partitions of each topic. Some topics are missing, some have
// no partitions, and many have fewer partitions than there are members.
func (d drawer) partitions(topics []string) map[string]int {
	counts := make(map[string]int)
	for _, topic := range topics {
		if d.IntN(8) > 0 {
			counts[topic] = d.IntN(1 + d.IntN(maxPartitions))
		}
	}
	return counts
}

func (d drawer) subscription(topics []string) assign.Subscription {
	s := assign.Subscription{
		Version:      int16(d.IntN(assign.MaxVersion + 1)),
		Topics:       d.some(topics),
		UserData:     d.userData(),
		GenerationID: assign.NoGeneration,
	}
	if s.Version >= 1 {
		s.OwnedPartitions = d.owned(topics)
	}
	if s.Version >= 2 && d.IntN(4) > 0 {
		s.GenerationID = d.Int32() // not negative, because Kafka does not distinguish negative numbers
	}
	if s.Version >= 3 && d.IntN(4) > 0 {
		rack := d.name()
		s.RackID = &rack
	}
	return s
}

func (d drawer) userData() []byte {
	if d.IntN(3) == 0 {
		return nil
	}
	data := make([]byte, d.IntN(maxUserData+1))
	for i := range data {
		data[i] = byte(d.IntN(256))
	}
	return data
}

// owned draws partitions in ascending order.
func (d drawer) owned(topics []string) []assign.TopicPartitions {
	var owned []assign.TopicPartitions
	for _, topic := range d.some(topics) {
		partitions := make([]int32, 1+d.IntN(4))
		for i := range partitions {
			partitions[i] = d.Int32()
		}
		slices.Sort(partitions)
		owned = append(owned, assign.TopicPartitions{Topic: topic, Partitions: slices.Compact(partitions)})
	}
	return owned
}

// some draws any number of the topics, in any order.
func (d drawer) some(topics []string) []string {
	var some []string
	for _, i := range d.Perm(len(topics))[:d.IntN(len(topics)+1)] {
		some = append(some, topics[i])
	}
	return some
}

// names draws different names.
func (d drawer) names(count int) []string {
	var names []string
	for len(names) < count {
		if name := d.name(); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

func (d drawer) name() string {
	name := make([]rune, 1+d.IntN(maxName))
	for i := range name {
		name[i] = d.letters[d.IntN(len(d.letters))]
	}
	return string(name)
}
