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
	capacity   int
	limits     broker.Options
	given      func(flag string) bool
	hasAny     bool // whether any of these flags is given
}

// A createPlan is what create has read from its arguments, and has found in the broker.
type createPlan struct {
	topic     string
	isMissing bool
	status    event.TopicStatus // empty if the topic is missing
	retention event.Retention
	groups    []string
	order     event.Order  // empty without --order; then an existing group may have any order
	start     *event.Start // nil without --start
}

func (a *app) createCommand() *cobra.Command {
	var f createFlags
	cmd := &cobra.Command{
		Use:   "create BROKER TOPIC [GROUP...]",
		Short: "create a broker, a topic or groups",
		Long: `create makes all that is missing, as a program does with "at" and "create": the broker,
the topic, and groups that are ordered by key. A missing broker or topic needs a GROUP
or --partitions. A new group needs --order if you give --partitions, or if the topic has
a group that is ordered by partition. Put the names before the flags. But several
groups come last, after --.

What exists already stays as it is, except that --id-window, --retain and
--retain-bytes also change an existing topic. It asks before the topic forgets ids or
drops records. --capacity and the flags after it are for a new broker. An existing
broker must have the same values; to change them, see eventbroker copy.

Without a history, a topic deletes a record when all its groups have settled it,
so create every group before you send. A new group begins at the first record that some
group has not settled, unless --start says otherwise.

` + timeHelp,
		Example: `  eventbroker create orders.db orders billing
  eventbroker create orders.db orders -- billing shipping
  eventbroker create orders.db audit archive --order partition --partitions 8
  eventbroker create orders.db orders --id-window 24h --retain 7d --retain-bytes 10GB
  eventbroker create orders.db orders report --start yesterday`,
		GroupID: groupRepair,
		RunE: func(cmd *cobra.Command, args []string) error {
			h, err := parseHome(args[0])
			if err != nil {
				return err
			}
			f.address = args[0]
			cmd.LocalFlags().VisitAll(func(flag *pflag.Flag) { f.hasAny = f.hasAny || flag.Changed })
			return a.create(cmd.Context(), h, &f, args[1], args[2:])
		},
	}
	f.add(cmd)
	return cmd
}

// add declares the flags, in the order of the help.
func (f *createFlags) add(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.SortFlags = false
	f.given = flags.Changed
	flags.IntVar(&f.partitions, "partitions", 1, "create the topic with `N` partitions, from 1 through 64")
	flags.StringVar(&f.order, "order", "", "the `ORDER` of the groups' records: key or partition (new group: key)")
	flags.DurationVar(&f.idWindow, "id-window", 0, "remember the id of each record for this `TIME` (new topic: 1h)")
	f.retention.add(flags, "retain", "retain-bytes")
	flags.StringVar(&f.start, "start", "", "the `PLACE` at which new groups begin: oldest, end or a time")
	flags.IntVar(&f.capacity, "capacity", 0, "`N` records in a partition (default 1,000,000)")
	flags.IntVar(&f.limits.MaxPayload, "max-payload", 0, "`BYTES` of a record (default 1,048,576)")
	flags.Int64Var(&f.limits.MaxBytes, "max-bytes", 0, "`BYTES` of all records (cluster: 256MiB; file: no limit)")
	flags.BoolVar(&f.limits.Binary, "binary", false, "allow payloads that are not UTF-8")
	_ = cmd.RegisterFlagCompletionFunc("order",
		cobra.FixedCompletions([]string{"partition", "key"}, cobra.ShellCompDirectiveNoFileComp))
	_ = cmd.RegisterFlagCompletionFunc("start", completeStart)
}

// create validates as much as it can before each change, so that a mistake leaves nothing half made.
func (a *app) create(ctx context.Context, h home, f *createFlags, topic string, groups []string) (err error) {
	plan := createPlan{topic: topic, groups: groups}
	if err := plan.readFlags(f); err != nil {
		return err
	}
	if f.given("start") {
		start, err := a.readStart("--start", f.start, "oldest, end")
		if err != nil {
			return err
		}
		plan.start = &start
	}
	b, err := a.openForCreate(ctx, h, f, &plan)
	if err != nil {
		return err
	}
	defer func() { err = withCloseError(err, b.Close()) }()
	existing, err := plan.findTopic(b, h, f)
	if err != nil {
		return err
	}
	// The broker's limits decide which names are valid. A wrong group must be noticed before the topic is created.
	if err := checkNames(broker.Limits(b.Options()), topic, groups); err != nil {
		return err
	}
	if err := plan.checkOrder(f); err != nil {
		return err
	}
	if !plan.isMissing && plan.start != nil && plan.firstNewGroup() != "" {
		if err := a.checkStart(existing, "--start", *plan.start, nil); err != nil {
			return err
		}
	}
	if err := a.confirmCreate(ctx, h, b.Options(), f, &plan); err != nil {
		return err
	}
	return a.createMissing(b, f, &plan)
}

// readFlags validates the flags that need neither the broker nor the clock.
func (p *createPlan) readFlags(f *createFlags) error {
	p.order = event.Order(strings.ToLower(strings.TrimSpace(f.order)))
	for _, flag := range []string{"order", "start"} {
		if f.given(flag) && len(p.groups) == 0 {
			return usagef("--%s needs a GROUP", flag)
		}
	}
	if f.given("order") && p.order != event.ByPartition && p.order != event.ByKey {
		return usagef("--order must be partition or key")
	}
	if err := checkLongDuration("id-window", f.idWindow); err != nil {
		return err
	}
	return f.retention.check()
}

const createAdvice = "name its groups, or add --partitions 1"

// mayCreateTopic reports whether the command line shows that a missing topic is meant. Otherwise it may be a typo.
func (p *createPlan) mayCreateTopic(f *createFlags) bool {
	return len(p.groups) > 0 || f.given("partitions")
}

// firstNewGroup returns "" if the topic has all groups.
func (p *createPlan) firstNewGroup() string {
	existing := groupNames(p.status)
	for _, group := range p.groups {
		if !slices.Contains(existing, group) {
			return group
		}
	}
	return ""
}

// checkOrder refuses a new group without --order where order by key may surprise, because only order by partition
// needs several partitions, and the order of a group cannot be changed. It also refuses another --order for an
// existing group, which the broker would notice only after the other changes.
func (p *createPlan) checkOrder(f *createFlags) error {
	for _, g := range p.status.Groups {
		if p.order != "" && p.order != g.Order && slices.Contains(p.groups, g.Name) {
			return usagef("the group %s is ordered by %s, and its order cannot be changed; nothing was changed", g.Name,
				g.Order)
		}
	}
	group := p.firstNewGroup()
	other := slices.IndexFunc(p.status.Groups, func(g event.GroupStatus) bool { return g.Order == event.ByPartition })
	const needsOrder = "the new group %s needs --order partition or --order key, because %s; nothing was created"
	switch {
	case p.order != "" || group == "":
		return nil
	case f.given("partitions"):
		return usagef(needsOrder, group, "--partitions is given")
	case other >= 0:
		return usagef(needsOrder, group, "the group "+p.status.Groups[other].Name+" is ordered by partition")
	}
	return nil
}

// findTopic completes the plan with the state of the topic. It returns nil if the topic is missing and may be created.
func (p *createPlan) findTopic(b *event.Broker, h home, f *createFlags) (*target, error) {
	t, err := findTarget(b, h, []string{p.topic})
	p.isMissing = errors.As(err, new(*nameError))
	switch {
	case p.isMissing && !p.mayCreateTopic(f):
		return nil, fmt.Errorf("%w\nTo create the topic, %s", err, createAdvice)
	case p.isMissing:
		return nil, nil
	case err != nil:
		return nil, err
	case len(p.groups) == 0 && !f.hasAny: // perhaps an empty variable
		return nil, usagef("GROUP is missing; the topic %s exists already", p.topic)
	case f.given("partitions") && f.partitions != t.status.Partitions:
		return nil, usagef("%s exists with %s; to change that, see eventbroker copy --partitions", p.topic,
			figure.Count(t.status.Partitions, "partition"))
	}
	p.status = t.status
	return t, nil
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
func (a *app) createMissing(b *event.Broker, f *createFlags, plan *createPlan) error {
	c := creator{broker: b, flags: f, plan: plan, result: map[string]any{}}
	err := c.createTopic()
	if err == nil {
		err = c.createGroups()
	}
	if err == nil {
		a.report(c.result, "%s", c.text())
	}
	return err
}

func checkNames(limits broker.Limits, topic string, groups []string) error {
	err := limits.CheckName("topic", topic)
	for _, group := range groups {
		err = cmp.Or(err, limits.CheckName("group", group))
	}
	return err
}
