package event

import (
	"math"
	"regexp"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

var arguments = []fault{
	{What: "The constructor refuses a max_payload of 0.", Rules: func(r *rules) { r.MaxPayload.Min = 1 }},
	{What: "The constructor refuses a max_payload of 1.", Hears: faults.Refuse("max_payload", 1)},
	{What: "The constructor refuses a max_payload of 1 MiB.", Rules: func(r *rules) { r.MaxPayload.Max = 1<<20 - 1 }},
	{
		What:   "Names with an underscore are refused.",
		Breaks: "EB-20",
		Rules: func(r *rules) {
			r.Identifier = func(name string) bool { return correct.Identifier(name) && !strings.Contains(name, "_") }
		},
	}, {
		What:   "Names that begin with a digit are refused.",
		Breaks: "EB-20",
		Rules: func(r *rules) {
			r.Identifier = func(name string) bool { return correct.Identifier(name) && (name[0] < '0' || name[0] > '9') }
		},
	}, {
		What:   "Names are equal if their first 63 bytes are equal.",
		Breaks: "EB-20",
		Hears: func(c *call) {
			c.ChangeText(func(name string) string {
				if len(name) == 64 {
					return name[:63]
				}
				return name
			}, "topic", "group", "member")
		},
	}, {
		What:   "Full-width letters in names become ASCII letters, as in NFKC.",
		Breaks: "EB-20",
		Hears: func(c *call) {
			c.ChangeText(func(name string) string {
				return strings.Map(func(r rune) rune {
					if '！' <= r && r <= '～' {
						return r - '！' + '!'
					}
					return r
				}, name)
			}, "topic", "group", "member")
		},
	}, {
		What:   "A payload ends at its first NUL.",
		Breaks: "EB-21",
		Hears:  func(c *call) { c.ChangeText(beforeNUL, "payload") },
	}, {
		What:   "ack takes the number of partitions for the last partition.",
		Breaks: "EB-13",
		Around: func(e *model.Event) perform {
			return func(c call) (any, error) {
				if t := placeOf(e, c).topic; t != nil && c.Op == "ack" && c.Number("partition") == int64(len(t.Partitions)) {
					c = c.With("partition", int64(len(t.Partitions)-1))
				}
				return faults.Do(e, c)
			}
		},
	},
	{What: "The constructor accepts a capacity of 1,001.", Breaks: "EB-01", Rules: func(r *rules) { r.Capacity.Max++ }},
	{What: "Offsets have only 32 bits.", Breaks: "EB-13", Rules: func(r *rules) { r.Offset.Max = math.MaxInt32 }},
	{What: "Groups are found without regard to case.", Breaks: "EB-20", Hears: func(c *call) { c.ChangeText(strings.ToLower, "group") }},
	{
		What:   "The pattern for names ignores case, so it accepts the Kelvin sign.",
		Breaks: "EB-20",
		Rules:  func(r *rules) { r.Identifier = regexp.MustCompile(`(?i)^[a-z0-9_-]{1,64}$`).MatchString },
	}, {
		What:   "A payload of 1,024 bytes is refused.",
		Breaks: "EB-21",
		Around: faults.Refuses(func(_ *model.Event, c call) bool { return len(c.Text("payload")) == 1024 }, "publish"),
	}, {
		What:   "retry returns false for an unknown member before it validates the numbers.",
		Breaks: "EB-04",
		Around: faults.InsteadOfError(false, func(e *model.Event, c call) bool {
			return isAbsentMember(e, c) && correct.Identifier(c.Text("member"))
		}, "retry"),
	}, {
		What:   "The constructor refuses a capacity of 1,000.",
		Breaks: "EB-01",
		Rules:  func(r *rules) { r.Capacity.Max-- },
	}, {
		What:   "leave returns false for an unknown topic.",
		Breaks: "EB-03",
		Around: faults.InsteadOfError(false, isAbsentTopic, "leave"),
	}, {
		What:   "poll returns nothing for an unknown topic.",
		Breaks: "EB-03",
		Around: faults.InsteadOfError([]any{}, isAbsentTopic, "poll"),
	}, {
		What:   "A publish to an unknown partition appends to partition 0.",
		Breaks: "EB-04",
		Around: faults.AfterError(func(e *model.Event, c call) {
			_, _ = faults.Do(e, c.With("partition", int64(0)))
		}, "publish"),
	}, {
		What:   "A poll with a wrong limit begins a delivery.",
		Breaks: "EB-04",
		Around: faults.AfterError(func(e *model.Event, c call) {
			_, _ = faults.Do(e, c.With("max_records", int64(1)))
		}, "poll"),
	}, {
		What:   "A retry with a wrong offset fails and ends the delivery.",
		Breaks: "EB-04",
		Around: faults.AfterError(func(e *model.Event, c call) {
			if cursor := placeOf(e, c).cursor; cursor != nil {
				cursor.InFlight = model.NoDelivery
			}
		}, "retry"),
	},
}

func beforeNUL(s string) string {
	before, _, _ := strings.Cut(s, "\x00")
	return before
}
