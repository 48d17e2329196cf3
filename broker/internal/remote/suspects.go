package remote

import (
	"fmt"
	"strings"
	"unicode"
)

// Suspects says how the records that may have crashed a process or ended a worker hold up one group.
type Suspects struct {
	Topic, Group string
	Records      int // the group's own suspects

	// Member is the first member of the group whose process runs or has booked a prime suspect, or empty. That
	// record belongs to PrimeGroup of PrimeTopic.
	Member, PrimeTopic, PrimeGroup string

	Returning      int          `level:"8"` // the group's records that keep returning (CL-18)
	FirstReturning []RecordName `level:"8"` // the positions of the first ten
	Address        string       `level:"8"` // of the broker, for their commands; the client sets it
}

// ReasonReturn is the reason of a release or a leave with which a service or loop gives back the records of its
// handlers. Prefetched records and the low-level calls lack this reason, so they count no return.
const ReasonReturn = "its worker has ended"

func needsQuotes(c rune) bool {
	return !unicode.IsLetter(c) && !unicode.IsDigit(c) && !strings.ContainsRune("./:_-", c)
}

// RejectCommand returns the command that makes a dead letter of the record. The address must have no login. If it would
// need quotes, the command has the word BROKER instead.
func RejectCommand(address, topic, group string, r RecordName) string {
	if address == "" || strings.ContainsFunc(address, needsQuotes) {
		address = "BROKER"
	}
	flags := fmt.Sprintf("--partition %d --offset %d", r.Partition, r.Offset)
	if topic[0] == '-' || group[0] == '-' {
		return fmt.Sprintf("eventbroker reject %s -- %s %s %s", flags, address, topic, group)
	}
	return fmt.Sprintf("eventbroker reject %s %s %s %s", address, topic, group, flags)
}
