package problem

import (
	"fmt"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// checkDisk adds the problem of a file's disk or a cluster's servers. A disk whose room is unknown has none.
func (f *finder) checkDisk(topics []topic, byName map[string]base.TopicStatus) {
	disk, err := remote.InternalsOf(f.broker).Disk()
	if err != nil {
		f.err = err
		return
	}
	enlarge := "Delete other files on that disk, or enlarge it."
	if disk.IsCluster {
		enlarge = "Raise max_file of the NATS account, or max_file_store of the servers."
	}
	p := base.Problem{Advice: enlarge +
		" Or work off the backlog, discard dead letters, and delete the groups and topics that nobody needs."}
	result := "senders fail"
	if slices.ContainsFunc(topics, func(t topic) bool { return t.History.Records > 0 }) {
		result = "the histories drop their oldest records, and then senders fail"
		p.Advice += " The command retain makes a history smaller."
	}
	switch {
	case disk.IsFull && disk.IsCluster:
		p.Kind = base.ProblemDiskFull
		p.Text = "The servers of the cluster are full, so senders fail until there is room again. Workers go on."
	case disk.IsFull:
		p.Kind = base.ProblemDiskFull
		p.Text = fmt.Sprintf("The disk of the file is full, so %s. Workers go on.", result)
	case disk.Room < disk.LowRoom():
		p.Kind = base.ProblemDiskNearlyFull
		p.Text = fmt.Sprintf("The file has room for only %s more. When that is used up, %s.",
			figure.Size(disk.Room), result)
	default:
		return
	}
	if !disk.IsCluster {
		p.Text += fmt.Sprintf(" Its records take %s of the disk's %s.", figure.Size(disk.Used), figure.Size(disk.Size))
	}
	p.Advice += describeLargest(byName)
	f.add(p)
}
