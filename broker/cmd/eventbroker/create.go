package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

// createFlags are the flags of create.
type createFlags struct {
	address    string // BROKER as it was typed; it may contain passwords
	partitions int
	order      string
	idWindow   time.Duration
	retention  retentionFlags
	start      string
	likeAt     bool
	newBroker  bool
	capacity   int
	limits     broker.Options
	given      func(flag string) bool
}

// A createPlan is what create has read from its arguments, and has found in the broker.
type createPlan struct {
	topic     string
	isMissing bool
	status    event.TopicStatus // empty if the topic is missing
	retention event.Retention
	groups    []string
	order     event.Order  // empty with --like-at and without --order
	start     *event.Start // nil without --start
}

// A creation says whether create has made a topic or a group, or has found it.
type creation struct {
	Name    string `json:"name"`
	Created bool   `json:"created"`
}

// A windowChange has the id window of a topic after and before create, in milliseconds.
type windowChange struct {
	Now     int64 `json:"ms"`
	Earlier int64 `json:"earlier_ms"`
}

func (a *app) createCommand() *cobra.Command {
	var f createFlags
	settings := pflag.NewFlagSet("", pflag.ContinueOnError)
	cmd := &cobra.Command{
		Use:   "create BROKER TOPIC [GROUP...]",
		Short: "create a topic or groups",
		Long: `create adds groups to a topic. With --like-at it creates all that is missing, as a
program does with "at" and "create": the broker, the topic, and groups ordered by key.
What exists already stays as it is, except that --id-window, --retain and
--retain-bytes also change an existing topic. It asks before the topic forgets ids or
drops records.

Without --like-at, a new topic needs --partitions, a new broker needs --new-broker, and
groups are ordered by partition. That suits programs that use "open" or "connect".

Without a history, a topic deletes a record when all its groups have read it, so
create every group before you send. A new group begins at the first retained record,
unless --start says otherwise. A group that is ordered by key reads ahead, so create
warns if the new group misses records that such a group has not settled.

` + timeHelp,
		Example: `  eventbroker create orders.db orders billing shipping --like-at
  eventbroker create orders.db audit archive --like-at --order partition --partitions 8
  eventbroker create orders.db orders --id-window 24h --retain 7d --retain-bytes 10GB
  eventbroker create orders.db orders report --like-at --start yesterday`,
		GroupID:           groupRepair,
		Args:              arguments,
		ValidArgsFunction: a.complete,
		RunE: func(cmd *cobra.Command, args []string) error {
			h, err := parseHome(args[0])
			settings.VisitAll(func(flag *pflag.Flag) {
				if flag.Changed && !f.newBroker && !f.likeAt {
					err = usagef("--%s needs --new-broker or --like-at; "+
						"to change the settings of a broker, see eventbroker copy", flag.Name)
				}
			})
			if err != nil {
				return err
			}
			f.address = args[0]
			return a.create(cmd.Context(), h, &f, args[1], args[2:])
		},
	}
	flags := cmd.Flags()
	f.given = flags.Changed
	flags.BoolVar(&f.likeAt, "like-at", false, `create all that is missing, with the defaults of "at"`)
	flags.IntVar(&f.partitions, "partitions", 0,
		"create the topic with `N` partitions, from 1 through 64 (--like-at: 1)")
	flags.StringVar(&f.order, "order", string(event.ByPartition),
		"the `ORDER` of the groups' records: partition or key (--like-at: key)")
	flags.DurationVar(&f.idWindow, "id-window", 0, "remember the id of each record for this `TIME` (new topic: 1h)")
	f.retention.add(flags, "retain", "retain-bytes")
	flags.StringVar(&f.start, "start", "", "the `PLACE` at which new groups begin: oldest, end or a time")
	flags.BoolVar(&f.newBroker, "new-broker", false, "create the broker if it is missing, with the next settings")
	settings.IntVar(&f.capacity, "capacity", 0,
		"`N` records in a partition (file or --like-at: 1,000,000; otherwise required)")
	settings.IntVar(&f.limits.MaxPayload, "max-payload", 0,
		"`BYTES` of a record (file or --like-at: 1,048,576; otherwise 1,024)")
	settings.Int64Var(&f.limits.MaxBytes, "max-bytes", 0,
		"`BYTES` of all records (cluster with --like-at: 256MiB; otherwise no limit)")
	settings.BoolVar(&f.limits.Binary, "binary", false, "allow payloads that are not UTF-8")
	settings.BoolVar(&f.limits.KafkaLimits, "kafka-limits", false,
		"allow dots, longer names and a capacity above 1,000 (file or --like-at: on)")
	flags.SortFlags = false
	settings.SortFlags = false
	flags.AddFlagSet(settings)
	_ = cmd.RegisterFlagCompletionFunc("order",
		cobra.FixedCompletions([]string{"partition", "key"}, cobra.ShellCompDirectiveNoFileComp))
	_ = cmd.RegisterFlagCompletionFunc("start", completeStart)
	return cmd
}

func (a *app) create(ctx context.Context, h home, f *createFlags, topic string, groups []string) error {
	order := event.Order(strings.ToLower(strings.TrimSpace(f.order)))
	if order != event.ByPartition && order != event.ByKey {
		return usagef("--order must be partition or key")
	}
	if f.likeAt && !f.given("order") {
		order = ""
	}
	if f.likeAt && !f.given("partitions") {
		f.partitions = 1
	}
	if err := checkLongDuration("id-window", f.idWindow); err != nil {
		return err
	}
	if err := f.retention.check(); err != nil {
		return err
	}
	plan := createPlan{topic: topic, groups: groups, order: order}
	if f.given("start") {
		if len(groups) == 0 {
			return usagef("--start needs a GROUP")
		}
		start, err := a.readStart("--start", f.start, "oldest, end")
		if err != nil {
			return err
		}
		plan.start = &start
	}
	b, err := a.openForCreate(ctx, h, f, topic, groups)
	if err != nil {
		return err
	}
	defer b.Close() //nolint:errcheck // always nil
	t, err := findTarget(b, h, []string{topic})
	missing := errors.As(err, new(*nameError))
	switch {
	case missing && !f.given("partitions") && !f.likeAt:
		what := "the topic " + topic
		if len(groups) > 0 {
			what += " with the groups " + strings.Join(groups, ", ")
		}
		return fmt.Errorf("%w\nTo create %s, add --partitions N or --like-at", err, what)
	case missing:
	case err != nil:
		return err
	case f.given("partitions") && f.partitions != t.status.Partitions:
		return usagef("%s exists with %s; to change that, see eventbroker copy --partitions", topic,
			figure.Count(t.status.Partitions, "partition"))
	}
	if err := checkNames(broker.Limits(b.Options()), topic, groups); err != nil {
		return err
	}
	plan.isMissing = missing
	if !missing {
		plan.status = t.status
	}
	if err := a.confirmCreate(ctx, h, b.Options(), f, &plan); err != nil {
		return err
	}
	if !missing && plan.start != nil {
		a.warnOfGap(t, *plan.start)
	}
	return a.createMissing(b, f, &plan)
}

// confirmCreate completes the plan with the retention, and asks once if the topic would lose ids or records.
func (a *app) confirmCreate(
	ctx context.Context, h home, limits broker.Options, f *createFlags, plan *createPlan,
) (err error) {
	var losses []string
	if s := plan.status; f.given("id-window") && f.idWindow < s.IDWindow && s.IDs > 0 {
		losses = append(losses, fmt.Sprintf("This shortens the id window of %s from %s to %s, so the topic forgets "+
			"up to %s early.\nA repeated send with such an id then makes a second record.", plan.topic, s.IDWindow,
			f.idWindow, figure.Count(s.IDs, "id")))
	}
	if f.retention.isGiven() {
		if plan.retention, err = f.retention.apply(h, limits, plan.status.History); err != nil {
			return err
		}
		if loss := describeDrop(plan.topic, plan.status, plan.retention); loss != "" {
			losses = append(losses, loss)
		}
	}
	if s := plan.status; plan.start != nil && *plan.start != event.Oldest && len(s.Groups) == 0 && s.Retained > 0 {
		losses = append(losses, fmt.Sprintf("The topic %s has %s, but no group yet.\nSo the records "+
			"before the start are deleted, unless a history keeps them.", plan.topic,
			figure.Count(s.Retained, "record")))
	}
	if len(losses) == 0 {
		return nil
	}
	return a.confirm(ctx, strings.Join(losses, "\n"))
}

// createMissing makes the changes of create, and reports them.
func (a *app) createMissing(b *event.Broker, f *createFlags, plan *createPlan) (err error) {
	topic := plan.topic
	var done []creation // the topic, and then the groups
	var text []string
	add := func(noun, name string, created bool) {
		format := "The %s %s exists already."
		if created {
			format = "Created the %s %s."
		}
		done = append(done, creation{name, created})
		text = append(text, fmt.Sprintf(format, noun, name))
	}
	created := false
	if plan.isMissing {
		if created, err = b.Create(topic, f.partitions); err != nil {
			return err
		}
	}
	add("topic", topic, created)
	result := map[string]any{}
	if f.given("id-window") {
		earlier, err := b.SetIDWindow(topic, f.idWindow)
		if err != nil {
			return fmt.Errorf("--id-window: %w\n%s", err, text[0])
		}
		result["id_window"] = windowChange{f.idWindow.Milliseconds(), earlier.Milliseconds()}
		line := fmt.Sprintf("Its id window is %s", f.idWindow)
		if !created && earlier != f.idWindow {
			line += fmt.Sprintf(", and was %s", earlier)
		}
		text = append(text, line+".")
	}
	if f.retention.isGiven() {
		if _, err := b.Retain(topic, plan.retention); err != nil {
			return fmt.Errorf("%w\n%s", err, strings.Join(text, "\n"))
		}
		result["retention"] = map[string]int64{
			"duration_ms": plan.retention.Duration.Milliseconds(), "max_bytes": plan.retention.MaxBytes,
		}
		text = append(text, "It "+describeRetention(plan.retention)+".")
	}
	for _, group := range plan.groups {
		if plan.start == nil {
			created, err = b.CreateGroup(topic, group, plan.order)
		} else {
			created, err = b.CreateGroupAt(topic, group, *plan.start, plan.order)
		}
		if err != nil {
			return fmt.Errorf("group %s: %w\n%s", group, err, strings.Join(text, "\n"))
		}
		add("group", group, created)
		if created && !f.likeAt && !f.given("order") && slices.ContainsFunc(plan.status.Groups, isByKey) {
			defer a.warn("%s is ordered by partition, unlike other groups of %s, so one failing record holds up its "+
				"whole partition\nFor order by key, delete the group, and create it with --order key. "+
				"--order partition avoids this warning.", group, topic)
		}
		if plan.start != nil && !created {
			defer a.warn("--start has not moved %s, because the group exists; see eventbroker seek", group)
		}
	}
	if s := plan.start; s != nil && *s != event.Oldest && *s != event.End {
		result["time"] = time.UnixMilli(int64(*s)).UTC()
	}
	result["topic"] = done[0]
	result["groups"] = done[1:]
	a.report(result, "%s", strings.Join(text, "\n"))
	if f.given("order") && len(plan.groups) == 0 {
		a.warn("--order has had no effect, because an order belongs to a group, and no GROUP is given")
	}
	return nil
}

func isByKey(g event.GroupStatus) bool { return g.Order == event.ByKey }

func checkNames(limits broker.Limits, topic string, groups []string) error {
	err := limits.CheckName("topic", topic)
	for _, group := range groups {
		err = cmp.Or(err, limits.CheckName("group", group))
	}
	return err
}
