package main

import (
	"fmt"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/admin/transfer"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

// Without --json, a report has only this much.
const (
	shownFaults = 5
	shownRanges = 20 // of each loss
)

// A damageReport is the JSON of check and salvage.
type damageReport struct {
	Damaged *bool `json:"damaged"` // nil if no damage is found, but a part is unread
	transfer.Report
}

// newDamageReport makes the missing lists empty, so that a script can loop over them.
func newDamageReport(r transfer.Report) damageReport {
	r.Faults = append([]string{}, r.Faults...)
	r.Losses = append([]transfer.Loss{}, r.Losses...)
	r.Gaps = append([]transfer.Period{}, r.Gaps...)
	r.Renumbered = append([]transfer.Renumbering{}, r.Renumbered...)
	for i, c := range r.Copies {
		r.Copies[i].Faults = append([]string{}, c.Faults...)
	}
	if len(r.Faults) == 0 && len(r.Unread) > 0 {
		return damageReport{nil, r}
	}
	return damageReport{new(len(r.Faults) > 0), r}
}

func describeFaults(h home, faults []string) string {
	if len(faults) > shownFaults {
		faults = append(faults[:shownFaults:shownFaults], "and "+figure.Number(len(faults)-shownFaults)+" more")
	}
	return paragraph(h.String()+" is damaged:", faults)
}

// describeDamage returns paragraphs, each with a line feed at its end.
func describeDamage(h home, d transfer.Damage) string {
	text := describeFaults(h, d.Faults)
	lost, ofHistory := listLost(d)
	switch {
	case len(lost) > 0:
		text += "\n" + paragraph("Lost (a record is listed for each group that still needed it):", lost)
	case len(ofHistory) > 0:
		text += "\nNo record that a group still needs is lost.\n"
	default:
		text += "\nNo record is lost.\n"
	}
	if len(ofHistory) > 0 {
		text += "\n" + paragraph("Lost from the history, so they cannot be replayed:", ofHistory)
	}
	var changes []string
	if d.Undone != nil {
		changes = append(changes, fmt.Sprintf("%s, only new topics, groups and records are kept; "+
			"records that were settled or skipped then come again, and those that were sent then may get other offsets",
			describePeriod(*d.Undone)))
	}
	for _, r := range d.Renumbered {
		changes = append(changes, fmt.Sprintf("topic %s, partition %d: the records from offset %d on get the offsets "+
			"from %d on, in the same order", r.Topic, r.Partition, r.From, r.To))
	}
	if len(changes) > 0 {
		text += "\n" + paragraph("Different in the new broker:", changes)
	}
	return text
}

func paragraph(heading string, lines []string) string {
	return heading + "\n  " + strings.Join(lines, "\n  ") + "\n"
}

func listLost(d transfer.Damage) (lines, ofHistory []string) {
	for _, loss := range d.Losses {
		where := fmt.Sprintf("topic %s, partition %d", loss.Topic, loss.Partition)
		if loss.Kind == transfer.LostIDs {
			where = "topic " + loss.Topic
		}
		if loss.Group != "" {
			where += ", group " + loss.Group
		}
		if line := where + ": " + describeLoss(loss); loss.Kind == transfer.LostHistory {
			ofHistory = append(ofHistory, line)
		} else {
			lines = append(lines, line)
		}
	}
	for _, gap := range d.Gaps {
		lines = append(lines, fmt.Sprintf("whatever was sent or changed %s", describePeriod(gap)))
	}
	if d.Dropped > 0 {
		lines = append(lines, figure.Count(d.Dropped, "later record")+" that waited for room, or lack their topic")
	}
	return lines, ofHistory
}

func describeLoss(loss transfer.Loss) string {
	var ranges []string
	for _, r := range loss.Offsets {
		text := fmt.Sprint(r.First)
		if r.Last != r.First {
			text += fmt.Sprint(" through ", r.Last)
		}
		ranges = append(ranges, text)
	}
	records := figure.Count(loss.Count, "record")
	switch loss.Kind {
	case transfer.LostHeldBack:
		key := "one key"
		if loss.Key != "" {
			key = "the key " + admin.Printable(loss.Key)
		}
		return fmt.Sprintf("%s of %s, among the offsets %s", records, key, ranges[0])
	case transfer.LostDelayed:
		return figure.Count(loss.Count, "delayed record") + ", due " + describePeriod(loss.Due)
	case transfer.LostIDs:
		return "at most " + figure.Count(loss.Count, "id") + ", with which a record can be sent again"
	case transfer.LostDeadLetters:
		return figure.Count(loss.Count, "dead letter") +
			"; the salvage cannot free their ids, so call forget for each id before you send its record again"
	}
	text := records + ", offsets " + someOf(ranges, shownRanges)
	if loss.Count == 1 {
		text = records + ", offset " + ranges[0]
	}
	if loss.Sent != (transfer.Period{}) {
		text += ", sent " + describePeriod(loss.Sent)
	}
	return text
}

func describePeriod(p transfer.Period) string {
	format := func(t time.Time) string { return t.Local().Format(time.DateTime + ".000 MST") }
	switch {
	case p.From.IsZero() && p.Until.IsZero():
		return "since the last intact checkpoint"
	case p.From.IsZero():
		return "until " + format(p.Until)
	case p.Until.IsZero():
		return "from " + format(p.From) + " on"
	}
	return "from " + format(p.From) + " until " + format(p.Until)
}
