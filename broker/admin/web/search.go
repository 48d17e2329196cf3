package web

import (
	"cmp"
	"context"
	"net/url"
	"strings"

	"github.com/eventbroker/eventbroker/broker/admin"
)

// find returns the record with the parameter "id", and its state. White space around an id is usually an accident of
// pasting, so it counts only if a record has just that id.
func (h *Handler) find(_ context.Context, query url.Values) (any, error) {
	name, id := query.Get("topic"), query.Get("id")
	found, err := h.broker.Find(name, id)
	if trimmed := cmp.Or(strings.TrimSpace(id), id); trimmed != id && (err != nil || found.Partition < 0) {
		id = trimmed
		found, err = h.broker.Find(name, id)
	}
	if err != nil {
		return nil, err
	}
	topic, err := h.broker.Inspect(name)
	return admin.NewRecordStatus(id, found, new(admin.NewTopic(name, topic)), maxText), err
}

// A searchResult has the records with an id.
type searchResult struct {
	Search  string   `json:"search"`  // the id
	Matches []match  `json:"matches"` // at most pageSize
	Others  []string `json:"others"`  // the other topics that know the id
}

type match struct {
	Topic  string             `json:"topic"`
	Record admin.RecordStatus `json:"record"`
}

// search is find for all topics.
func (h *Handler) search(ctx context.Context, query url.Values) (any, error) {
	latest, err := h.overview(ctx, nil)
	if err != nil {
		return nil, err
	}
	result := searchResult{Search: query.Get("id"), Matches: []match{}, Others: []string{}}
	for found, err := range admin.Search(ctx, h.broker, latest.(overview).Topics, result.Search, maxText) {
		switch {
		case err != nil:
			return nil, err
		case len(result.Matches) == pageSize:
			result.Others = append(result.Others, found.Topic)
		default:
			result.Matches = append(result.Matches, match{found.Topic, found})
		}
	}
	return result, nil
}
