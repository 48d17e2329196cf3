package web

import (
	"context"
	"iter"
	"math"
	"net/url"
	"regexp"
	"strconv"
	"strings"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/event"
)

// letters returns the dead letters that the query selects, from the delivery number after on. The parameter "reason" is
// a typed filter, or with "exact=true" the whole reason.
func (h *Handler) letters(ctx context.Context, query url.Values, after int64) iter.Seq2[event.Failure, error] {
	reason := query.Get("reason")
	matches := typedFilter(reason)
	if query.Get("exact") == "true" {
		matches = func(f event.Failure) bool { return f.Reason == reason }
	}
	return func(yield func(event.Failure, error) bool) {
		for deadLetter, err := range admin.Letters(ctx, h.broker, query.Get("topic"), query.Get("group"), "", after) {
			if (err != nil || matches(deadLetter)) && !yield(deadLetter, err) {
				return
			}
		}
	}
}

// pageEscape matches what the page shows in place of a character that would hide text.
var pageEscape = regexp.MustCompile(`\\(r|u[0-9a-f]{4})`)

// typedFilter is [admin.HasReason] for a text that is typed or copied from the page. It ignores case and the kind and
// length of white space. The command does not, because a script must not discard more than its text says.
func typedFilter(text string) func(event.Failure) bool {
	fold := func(s string) string { return strings.ToLower(strings.Join(strings.Fields(s), " ")) }
	typed := fold(text)
	copied := fold(pageEscape.ReplaceAllStringFunc(text, func(escape string) string {
		char, _, _, _ := strconv.UnquoteChar(escape, 0) // half a surrogate pair becomes NUL
		return string(char)
	}))
	return func(f event.Failure) bool {
		if typed == "" || admin.HasReason(f, text) {
			return true
		}
		reason := fold(f.Reason)
		return strings.Contains(reason, typed) || (copied != "" && strings.Contains(reason, copied))
	}
}

// deadLetters lists the [Handler.letters]. "from" is the delivery number after which the page begins.
func (h *Handler) deadLetters(ctx context.Context, query url.Values) (any, error) {
	after, err := number("from", query.Get("from"), math.MaxInt64)
	if err != nil {
		return nil, err
	}
	page := newList()
	for deadLetter, err := range h.letters(ctx, query, after) {
		if err != nil {
			return nil, err
		}
		if len(page.Records) == pageSize {
			page.Next = strconv.FormatInt(after, 10)
			break
		}
		page.Records = append(page.Records, admin.NewLetter(deadLetter, maxText))
		after = deadLetter.Record.Delivery
	}
	return page, nil
}

// A tally is the number of some dead letters, and of their reasons.
type tally struct {
	Count    int                 `json:"count"`
	Distinct int                 `json:"distinct"` // number of different reasons
	Reasons  []admin.ReasonCount `json:"reasons"`  // the pageSize most frequent
	Ticket   string              `json:"ticket,omitempty"`
}

func newTally(letters iter.Seq2[event.Failure, error]) (tally, error) {
	reasons, err := admin.CountReasons(letters)
	t := tally{Distinct: len(reasons), Reasons: reasons[:min(len(reasons), pageSize)]}
	for _, reason := range reasons {
		t.Count += reason.Count
	}
	return t, err
}

// reasons returns the tally of the [Handler.letters]. It reads all dead letters of the group.
func (h *Handler) reasons(ctx context.Context, query url.Values) (any, error) {
	return newTally(h.letters(ctx, query, 0))
}
