package admin

import (
	"fmt"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/figure"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// checkDisk adds the problem of a file's disk. A disk whose room is unknown has none.
func (f *finder) checkDisk(topics []Topic) {
	disk, err := remote.DiskOf(f.broker)
	if err != nil {
		f.err = err
		return
	}
	p := Problem{Advice: "Delete other files on that disk, or enlarge it. " +
		"Or work off the backlog, discard dead letters, and delete the groups and topics that nobody needs."}
	result := "senders fail"
	if slices.ContainsFunc(topics, func(t Topic) bool { return t.History.Records > 0 }) {
		result = "the histories drop their oldest records, and then senders fail"
		p.Advice += " The command retain makes a history smaller."
	}
	switch {
	case disk.IsFull:
		p.Kind = DiskFull
		p.Text = fmt.Sprintf("The disk of the file is full, so %s. Workers go on.", result)
	case disk.Room < disk.LowRoom():
		p.Kind = DiskNearlyFull
		p.Text = fmt.Sprintf("The file has room for only %s more. When that is used up, %s.",
			figure.Size(disk.Room), result)
	default:
		return
	}
	p.Text += fmt.Sprintf(" Its records take %s of the disk's %s.", figure.Size(disk.Used), figure.Size(disk.Size))
	f.problems = append(f.problems, p)
}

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
func newCut(at time.Time, hasMaxBytes bool) *Cut {
	const (
		result = ", so the history has dropped its oldest records early. A replay does not get them."
		orLess = ", or let the history keep less with the command retain."
	)
	if hasMaxBytes {
		return &Cut{
			Time:   at.UTC(),
			Text:   "The broker had reached max_bytes or filled its disk" + result,
			Advice: "Raise max_bytes with the command copy, make room on the disk of a file" + orLess,
		}
	}
	return &Cut{Time: at.UTC(), Text: "The disk was full" + result, Advice: "Make room on the disk" + orLess}
}
