package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

const idsHelp = `Put -- before several IDs, or before one that begins with -. All flags come before it.`

// checkID validates an id on the command line.
func checkID(id string) error {
	if len(id) > event.MaxID || !utf8.ValidString(id) {
		return usagef("%.40q is no ID, because an id is UTF-8 of at most %d bytes; nothing was changed", id,
			event.MaxID)
	}
	return nil
}

// fitsCommandLine reports whether a suggested command can name the id. A shell would end it at a zero byte, so the
// command would change another id.
func fitsCommandLine(id string) bool { return !strings.ContainsRune(id, 0) }

// distinctIDs returns each id once. It validates all, so that a wrong id does not end the work in the middle.
func distinctIDs(args []string) (ids []string, err error) {
	seen := map[string]bool{}
	for _, id := range args {
		if err := checkID(id); err != nil {
			return nil, err
		}
		if !seen[id] {
			seen[id] = true
			ids = append(ids, id)
		}
	}
	return ids, nil
}

// describeIDs names the first ids in quotes, and counts the others.
func describeIDs(ids []string) string {
	var quoted []string
	for _, id := range ids {
		quoted = append(quoted, strconv.Quote(id))
	}
	if len(ids) == 1 {
		return "the id " + quoted[0]
	}
	return "the ids " + someOf(quoted, 20)
}

// An idChange is a call that changes one id or its record, and reports whether it has done so.
type idChange struct {
	call    func(topic, id string) (bool, error)
	done    string // such as "cancelled"
	checker string // the command that shows whether the change has happened
}

// applyTo makes the call for each id. It stops at the first error, and returns what it has done until then. The lists
// are never nil.
func (c idChange) applyTo(ctx context.Context, topic string, ids []string) (changed, others []string, _ error) {
	changed = []string{}
	others = []string{}
	for _, id := range ids {
		found := false
		err := ctx.Err()
		if err == nil {
			found, err = c.call(topic, id)
		}
		switch {
		case errors.Is(err, broker.ErrUnknownOutcome):
			return changed, others, fmt.Errorf("%w\nWhether %q was %s is unknown, so check with %s; "+
				"nothing after it was %[3]s", err, id, c.done, c.checker)
		case err != nil:
			return changed, others, fmt.Errorf("%w\nNothing was %s from %q on", err, c.done, id)
		case found:
			changed = append(changed, id)
		default:
			others = append(others, id)
		}
	}
	return changed, others, nil
}
