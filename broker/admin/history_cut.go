package admin

import "time"

// A Cut says that a history has dropped records which its limits would still keep. It is reported until the history
// reaches one of its own limits again. It is not a [Problem], because no action can bring the records back.
type Cut struct {
	Time time.Time `json:"time"` // when records were last dropped early
	// Text and Advice are sentences.
	Text   string `json:"text"`
	Advice string `json:"advice"`
}

// newCut describes the cut of a history. The broker does not store the cause, but only one that has max_bytes can have
// reached it.
func newCut(at time.Time, hasMaxBytes bool, home string) *Cut {
	const (
		result = ", so the history has dropped its oldest records early. A replay does not get them."
		orLess = ", or let the history keep less with the command retain."
	)
	if home == "memory" {
		return &Cut{
			Time:   at.UTC(),
			Text:   "The broker had reached max_bytes" + result,
			Advice: "Create the broker with a higher max_bytes, or let the history keep less with retain.",
		}
	}
	if hasMaxBytes && home == "cluster" {
		return &Cut{
			Time:   at.UTC(),
			Text:   "The broker had reached max_bytes" + result,
			Advice: "Raise the limit with `eventbroker replica --max-bytes`" + orLess,
		}
	}
	if hasMaxBytes {
		return &Cut{
			Time:   at.UTC(),
			Text:   "The broker had reached max_bytes or filled its disk" + result,
			Advice: "Raise max_bytes with the command copy, make room on the disk of a file" + orLess,
		}
	}
	return &Cut{Time: at.UTC(), Text: "The disk was full" + result, Advice: "Make room on the disk" + orLess}
}
