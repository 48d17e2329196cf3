package event

import (
	"maps"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

type receipt = model.EventReceipt

var ids = []fault{
	{
		What: "An id ends at its first NUL.",
		Rules: func(r *rules) {
			r.Remembers = func(t *topic, id string) (receipt, bool) {
				id, _, _ = strings.Cut(id, "\x00")
				return correct.Remembers(t, id)
			}
		},
	}, {
		What:  "An id may have only 255 bytes.",
		Rules: func(r *rules) { r.MaxID-- },
	}, {
		What:  "An id window may be a millisecond too long.",
		Rules: func(r *rules) { r.IDWindow.Max++ },
	}, {
		What:  "The window of an id counts nothing for max_bytes.",
		Rules: func(r *rules) { r.Stored = func(e *model.Event) int64 { return correct.Stored(e) - e.IDBytes() } },
	}, {
		What: "A new window renews the ids of retained records.",
		Around: faults.After(func(e *model.Event, c call, earlier any) any {
			t := placeOf(e, c).topic
			for _, log := range t.Partitions {
				for _, record := range log.Retained {
					if record.ID != "" && t.IDWindow > 0 {
						t.RecentIDs[record.ID], _ = t.Kept(record.ID)
					}
				}
			}
			return earlier
		}, "set_id_window"),
	}, {
		What: "A duplicate takes the turn of a partition.",
		Around: faults.After(func(e *model.Event, c call, sent any) any {
			if t := placeOf(e, c).topic; sent.(map[string]any)["duplicate"] == true {
				t.Turn = (t.Turn + 1) % len(t.Partitions)
			}
			return sent
		}, "send"),
	}, {
		What: "A send with latest that fails has cancelled the old record.",
		Around: faults.AfterError(func(e *model.Event, c call) {
			if options, _ := c.Args["options"].(map[string]any); options["latest"] == true {
				_, _ = e.Call("cancel", []any{c.Args["topic"], options["id"]})
			}
		}, "send"),
	}, {
		What: "After cancel of a due record, the next delayed record is published early.",
		Around: func(e *model.Event) perform {
			return func(c call) (any, error) {
				t := placeOf(e, c).topic
				if c.Op != "cancel" || t == nil {
					return faults.Do(e, c)
				}
				overdue := t.Partitions[0].Overdue
				result, err := faults.Do(e, c)
				t.Partitions[0].Overdue = overdue && len(t.Partitions[0].Delayed) > 0
				return result, err
			}
		},
	}, {
		What: "The sequence of a cancelled record is used again.",
		Around: faults.After(func(e *model.Event, c call, cancelled any) any {
			if cancelled == true {
				placeOf(e, c).topic.Sequence--
			}
			return cancelled
		}, "cancel"),
	}, {
		What:  "delayed cuts after_sequence to 32 bits.",
		Hears: func(c *call) { *c = c.With("after_sequence", cut32(c.Args["after_sequence"])) },
	}, {
		What: "A batch ignores latest in all records but the first.",
		Hears: func(c *call) {
			records, _ := c.Args["records"].([]any)
			records = slices.Clone(records)
			for i := 1; i < len(records); i++ {
				record := maps.Clone(records[i].(map[string]any))
				delete(record, "latest")
				records[i] = record
			}
			*c = c.With("records", records)
		},
	},
}

// remembersIn looks for an id in a changed copy of the topic. The copy shares its partitions and groups.
func remembersIn(change func(*topic)) func(*rules) {
	return func(r *rules) {
		r.Remembers = func(t *topic, id string) (receipt, bool) {
			changed := *t
			changed.RecentIDs = maps.Clone(t.RecentIDs)
			change(&changed)
			return correct.Remembers(&changed, id)
		}
	}
}

// cut32 keeps the low bits of an integer that is not negative.
func cut32(value any) any {
	if n, is := value.(int64); is && n >= 0 {
		return int64(uint32(n))
	}
	return value
}
