package web

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/admin"
)

// A searchResult has the records with an id, from at most pageSize topics.
type searchResult struct {
	Search  string  `json:"search"` // the id
	Matches []match `json:"matches"`
}

type match struct {
	Topic  string             `json:"topic"`
	Record admin.RecordStatus `json:"record"`
}

// search is find for all topics. A text that cannot be an id has no match.
func (h *Handler) search(ctx context.Context, query url.Values) (any, error) {
	latest, err := h.overview(ctx, nil)
	if err != nil {
		return nil, err
	}
	result := searchResult{Search: query.Get("id"), Matches: []match{}}
	for _, topic := range latest.(overview).Topics {
		if !mayKnowIDs(&topic) || len(result.Matches) == pageSize {
			continue
		}
		found, err := admin.Find(h.broker, topic.Name, result.Search)
		if err = cmp.Or(ctx.Err(), err); err != nil && !errors.Is(err, broker.ErrInvalidArgument) {
			return nil, err
		}
		if found.Partition != nil {
			result.Matches = append(result.Matches, match{topic.Name, found})
		}
	}
	return result, nil
}

// mayKnowIDs reports whether a topic is worth a query.
func mayKnowIDs(t *admin.Topic) bool {
	hasRecords := func(g admin.Group) bool { return g.Lag > 0 || g.DeadLetters > 0 }
	return t.IDs > 0 || t.Queued > 0 || t.Delayed > 0 || slices.ContainsFunc(t.Groups, hasRecords)
}
