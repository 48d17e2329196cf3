package stored

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Claims say which sessions hold the members and the deliveries of a group. A session is one connection to a file or a
// cluster. The group itself knows its members only by name, so without claims it could not clean up after a crash.
//
// For example, session 7 joins as "a" in call 40, and takes a record of partition 0 in call 41. Members["a"] then has
// Session 7 and Joined 40, and Partitions[0] has Session 7 and Taken 41. If the session is lost, the core ends that
// delivery and removes "a". If only the caller of call 41 has given up, the core gives back just that call's records.
//
// Invariants:
//
//   - Every member has a claim. While a client is absent, its claims stay without members, so that it can come back.
//   - A new member with an old name has a higher Joined. So a late call for the old member cannot act for the new one.
//   - A settlement does not clear a [PartitionClaim]. Its Session and Taken matter only while a record is in flight.
type Claims struct {
	Members    map[string]MemberClaim // by name; includes the members of absent clients
	Partitions []PartitionClaim
	Changed    int64 // number of the last call that revoked deliveries, or set or dropped a member's claim
}

// A MemberClaim says which session holds a member.
type MemberClaim struct {
	Session remote.Session // that joined last
	Joined  int64          // number of the call that added the member; it tells members of one name apart
	Rules   *base.Rules    `level:"2"` // kept here, so that the member has them when its client comes back

	State MemberState `level:"7"` // only a snapshot has it here, because it ends when the client is absent
}

// MemberState is the part of a member that the core keeps in the same form. Times are in milliseconds since 1970.
// The lists are replaced and never changed, so copies share them.
type MemberState struct {
	YieldsUntil int64           // until then, it takes a retry only if it finds no other record (SV-27)
	BookedUntil int64           // until then, its process keeps itself free for a prime suspect (CL-10)
	Overdue     []base.Position // the records whose overdue handlers it still runs (CL-11)
	Rejected    []int64         // its last deliveries that an operator has rejected (SV-28)
	Stopping    bool            // the loss of its process is no crash (CL-12)
	Logging     int32           // how many of the first dead letters of [Group.Unlogged] it has taken

	SparedUntil int64 `level:"9"` // until then, it takes retries and then suspects last (SV-39)
}

// A PartitionClaim says which session has taken the last record of a partition, and who owns the partition.
type PartitionClaim struct {
	Session remote.Session // that took the last record
	Taken   int64          // number of that call
	Owner   int64          // MemberClaim.Joined of the owner, or 0
	Moved   int64          // number of the last call that changed the owner
	Paused  int64          `level:"3"` // milliseconds of outages since the last record was taken
}

// A DeliveryClaim says which session has taken a record of a group ordered by key.
type DeliveryClaim struct {
	Session remote.Session
	Taken   int64 // number of the call
	Paused  int64 // milliseconds of outages since then
}

// A Session says which process has opened a session (SV-38).
type Session struct {
	Process int64 // the random number that its client has named
	Crash   int64 // number of the call that has found a busy session of this process lost, or 0

	WasStopping bool // a member of the process had announced a stop before that crash (CL-12)
}

// NewClaims returns the claims of a group in which no session holds anything.
func NewClaims(partitions int) Claims {
	return Claims{Members: map[string]MemberClaim{}, Partitions: make([]PartitionClaim, partitions)}
}
