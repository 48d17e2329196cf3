package blame

import "cmp"

// A situation is a way in which a call depends on a clause. Its words only tell it from the clause's other situations.
type situation struct{ clause, what string }

// A suspect is a possible cause of failures.
type suspect struct {
	situation
	when relation
}

// A relation says how a situation could cause a failure.
type relation int

const (
	shown   relation = iota // the wrong result points to the clause
	now                     // the call in this situation has a wrong result
	earlier                 // the call leaves a wrong state, which a later call shows
	named                   // the case names the clause
)

// Places in a case's list of clauses. The main clause comes first.
const (
	anyClause   = "any"
	firstClause = "first"
)

func namedAs(clause, place string) suspect {
	return suspect{situation: situation{clause, place}, when: named}
}

func (s suspect) compare(other suspect) int {
	return cmp.Or(int(s.when-other.when), cmp.Compare(s.clause, other.clause), cmp.Compare(s.what, other.what))
}
