package base

// A Problem is something that an operator should look at. It is a result of problems. A pause is no problem, and
// neither is the wait that it causes.
type Problem struct {
	Kind  ProblemKind // the kind of the problem
	Topic string      // the topic; empty if the problem belongs to the whole broker
	Group string      // the group; empty unless the problem belongs to a group

	Text   string // what is wrong, in sentences for people. They contain names, but no other text from users
	Advice string // what to do, in sentences for people

	Records int            // the number of records that the problem is about; 0 if it is about none
	Reason  string         // why the record or the first dead letter has failed; may be empty
	Record  *PendingRecord // the record that is stuck or has failed most often; nil for other kinds
}

// A ProblemKind is a kind of problem.
type ProblemKind string

// The kinds of problems, the worst first.
const (
	ProblemDamaged        ProblemKind = "damaged"          // a damaged block holds up a group
	ProblemDiskFull       ProblemKind = "disk_full"        // the disk of a file or cluster may refuse a record
	ProblemSuspects       ProblemKind = "suspects"         // records wait because some may have crashed a process
	ProblemStuck          ProblemKind = "stuck"            // a record is 10 seconds in flight
	ProblemWindowFull     ProblemKind = "window_full"      // failing or stuck records hold up other keys
	ProblemFailing        ProblemKind = "failing"          // a record has failed twice, or waits 5 more seconds
	ProblemNoMembers      ProblemKind = "no_members"       // records wait or are overdue, and the group has no members
	ProblemFull           ProblemKind = "full"             // a partition refuses records
	ProblemDiskNearlyFull ProblemKind = "disk_nearly_full" // a file can grow only a little
	ProblemNearlyFull     ProblemKind = "nearly_full"      // the broker has used 80% of its limit of bytes
	ProblemDeadLetters    ProblemKind = "dead_letters"     // a group has dead letters
	ProblemBehind         ProblemKind = "behind"           // a record has waited for 5 minutes, for another cause
	ProblemNoGroups       ProblemKind = "no_groups"        // a topic has records but no group
)
