package main

import (
	"cmp"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/admin/transfer"
)

func (a *app) checkCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "check BROKER",
		Short: "read a whole broker or backup, and list what is damaged",
		Long: `check reads the file of a broker, or any backup, and changes nothing. It lists
the damaged parts, and the records that salvage could not keep. The file may be
in use; then it grows meanwhile, as during a backup.

For a cluster, a replica reads all pages, the newest snapshot and the log after it, while
the clients go on. It stores a lost page again if its cache has a copy. Of several
servers, it reads the copy of each.

It exits with 0 if the broker is sound, with 3 if it is damaged, and with 1 if a part
is out of reach, such as a server that is down. Pages that the disk cannot read count
as damaged. --json has the complete lists, and the field damaged, which is null if
no damage is found but a part is out of reach.`,
		Example: `  eventbroker check orders.db
  eventbroker check nats://127.0.0.1:4222/orders
  eventbroker check /backups/orders.backup --json`,
		GroupID: groupInspect,
		Args:    arguments,
		RunE: func(cmd *cobra.Command, args []string) error {
			h, err := parseDamaged(args[0])
			if err != nil {
				return err
			}
			r, err := runTransfer(a, h, home{}, func(o transfer.Options) (transfer.Report, error) {
				return transfer.Check(cmd.Context(), cmp.Or(h.path, args[0]), o)
			})
			if err != nil {
				if a.json && len(r.Unread) > 0 {
					a.report(newDamageReport(r), "")
				}
				return err
			}
			a.report(newDamageReport(r), "%s%s", describeCopies(r), a.describeCheck(h, r))
			if len(r.Faults) > 0 {
				return exit(exitProblem)
			}
			return nil
		},
	}
}

// parseDamaged reads the source of check or salvage.
func parseDamaged(argument string) (home, error) {
	h, err := parseHome(argument)
	if err == nil && !h.isCluster() {
		err = refuseCompressed(h.path, "> NEW")
	}
	return h, err
}

// describeCopies returns lines, each with a line feed.
func describeCopies(r transfer.Report) (text string) {
	for _, c := range r.Copies {
		if len(c.Faults) > 0 {
			text += fmt.Sprintf("The copy on server %s is damaged.\n", admin.Printable(c.Server))
		} else if c.Unread == "" {
			text += fmt.Sprintf("The copy on server %s is sound.\n", admin.Printable(c.Server))
		}
	}
	for _, part := range r.Unread {
		text += fmt.Sprintf("Could not read %s\n", admin.Printable(part))
	}
	return text
}

// describeRepair returns the steps for a cluster with both a sound and a damaged copy. Otherwise it returns "".
func describeRepair(h home, r transfer.Report) string {
	var sound string
	hasDamaged := false
	for _, c := range r.Copies {
		hasDamaged = hasDamaged || len(c.Faults) > 0
		if isSound := len(c.Faults) == 0 && c.Unread == ""; isSound && (sound == "" || c.Server == r.Server) {
			sound = c.Server
		}
	}
	if sound == "" || !hasDamaged {
		return ""
	}
	last := "Then stop one damaged server, start it with an empty folder, and check again until its copy is sound."
	if len(r.Unread) > 0 { // without a second server, the cluster would stand still with one copy
		last = "Stop no server yet. First make all copies readable, and check again."
	}
	return fmt.Sprintf("%s\nKeep the replicas running. As admin, let a sound copy lead; "+
		"the error \"already leader\" is harmless:\n"+
		"  nats stream cluster step-down EB_%s --preferred %s\n"+
		"  nats stream cluster step-down EBS_%[2]s --preferred %[3]s\n%s",
		describeFaults(h, r.Faults), h.name, shellWord(sound), last)
}

func (a *app) describeCheck(h home, r transfer.Report) string {
	contents := listContents(transfer.Summary{Event: r.Event, Message: r.Message})
	switch repair := describeRepair(h, r); {
	case len(r.Faults) == 0:
		return fmt.Sprintf("%s is sound.%s", h, contents)
	case repair != "":
		return repair
	case r.Event == nil && r.Message == nil && h.isCluster():
		return r.Faults[0] + "\nNothing can be salvaged. Restore a backup that is sound."
	case r.Event == nil && !h.isCluster():
		return r.Faults[0] + "\nNothing can be salvaged. If the path is right, restore a backup that is sound."
	}
	text := describeDamage(h, r.Damage) + "\nA salvage keeps:" + contents
	if h.isCluster() {
		return fmt.Sprintf("%s\n\nStop the senders and workers, create a cluster with --name %s-new, "+
			"start its replicas, and run:\n  %s",
			text, h.name, a.commandLine("salvage", h, []string{h.String() + "-new"}))
	}
	return text + "\n\nTo make a sound file, stop all programs that use this one, and run:\n  " +
		a.commandLine("salvage", h, []string{freePath(h.path + ".new")})
}

func (a *app) salvageCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "salvage BROKER NEW",
		Short: "make a new broker from all that a damaged one still has",
		Long: `salvage writes all that can be trusted to a new broker, and lists what is lost.
It only reads BROKER. Stop the senders and workers first. If it is unsure whether a
group has handled a record, the group gets the record again, in its order.

BROKER and NEW are paths, or clusters whose replicas run, as for copy. salvage exits
with 0 if it has written NEW, also if records are lost. It cannot read the backup of a
cluster.

If a partition loses a record from its middle or its end, all its records get new
offsets, and count as sent again. The history is a part of its partition. If a group
loses dead letters, find says "unknown" for all records that the group has settled.

After a gap in the journal of a file:
  - Later settlements, seeks and deletions are undone.
  - Later records are saved, even beyond the capacity, but may get other offsets.
  - Later records are only counted if they had to wait for room, or came in a batch
    with duplicates, because the broker may have refused them.
  - A later group whose start was a time begins at the oldest record. Use seek
    before you start its workers.

If a damaged checkpoint has no second copy, as on a full disk, salvage corrects one
flipped bit, or searches for an older checkpoint, and may find none.`,
		Example: `  eventbroker salvage orders.db orders.db.new
  eventbroker salvage nats:///orders nats:///orders-new`,
		GroupID: groupRepair,
		Args:    arguments,
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		from, err := parseDamaged(args[0])
		if err != nil {
			return err
		}
		to, err := parseHome(args[1])
		if err != nil {
			return err
		}
		r, err := runTransfer(a, from, to, func(o transfer.Options) (transfer.Report, error) {
			o.MustBeUnused = true
			return transfer.Salvage(cmd.Context(), cmp.Or(from.path, args[0]), to.forTransfer(), transfer.Changes{}, o)
		})
		if err == nil {
			a.report(newDamageReport(r), "%s%s", describeCopies(r), describeSalvage(from, to, r))
		}
		return err
	}
	return cmd
}

func describeSalvage(from, to home, r transfer.Report) string {
	saved := fmt.Sprintf("Saved to %s:%s", to, listContents(transfer.Summary{Event: r.Event, Message: r.Message}))
	switch {
	case len(r.Faults) == 0 && from.isCluster(): // only check reads all that a cluster stores
		return fmt.Sprintf("No record of %s is lost.\n%s", from, saved)
	case len(r.Faults) == 0:
		return fmt.Sprintf("%s is sound.\n%s", from, saved)
	}
	text := describeDamage(from, r.Damage) + "\n" + saved
	if from.isCluster() {
		return text + "\n\nStart your programs with the new broker."
	}
	if to.isCluster() {
		return text
	}
	return fmt.Sprintf("%s\n\nPut the new file in place, and then start your programs again:\n  %s\n  %s", text,
		moveLine(from.path, freePath(from.path+".damaged")), moveLine(to.path, from.path))
}

// freePath returns the path, with a number if a file has that name.
func freePath(path string) string {
	free := path
	for n := 2; ; n++ {
		if _, err := os.Lstat(free); err != nil {
			return free
		}
		free = fmt.Sprint(path, n)
	}
}

// moveLine returns a command that renames a file.
func moveLine(from, to string) string {
	line := moveCommand
	for _, path := range []string{from, to} {
		if path[0] == '-' {
			path = "." + string(os.PathSeparator) + path
		}
		line += " " + shellWord(path)
	}
	return line
}
