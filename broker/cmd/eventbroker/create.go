package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

// createFlags are the flags of create.
type createFlags struct {
	partitions int
	order      string
	idWindow   time.Duration
	newBroker  bool
	capacity   int
	limits     broker.Options
	given      func(flag string) bool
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
		Long: `create adds groups to a topic. With --partitions it also creates the topic, and with
--new-broker the file or the cluster's broker. What exists already stays as it is,
except that --id-window also changes an existing topic. It asks before it shortens
the window of ids that the topic remembers.

A topic deletes a record when all its groups have acknowledged it, so create every
group before you send. Programs that connect to a cluster must ask for the same
settings as the new broker has.`,
		Example: `  eventbroker create orders.db orders billing shipping --partitions 8 --new-broker
  eventbroker create orders.db orders mail --order key
  eventbroker create orders.db orders --id-window 24h`,
		GroupID:           groupRepair,
		Args:              arguments,
		ValidArgsFunction: a.complete,
		RunE: func(cmd *cobra.Command, args []string) error {
			h, err := parseHome(args[0])
			settings.VisitAll(func(flag *pflag.Flag) {
				if flag.Changed && !f.newBroker {
					err = usagef("--%s needs --new-broker; to change the settings of a broker, see eventbroker copy",
						flag.Name)
				}
			})
			if err != nil {
				return err
			}
			return a.create(cmd.Context(), h, &f, args[1], args[2:])
		},
	}
	flags := cmd.Flags()
	f.given = flags.Changed
	flags.IntVar(&f.partitions, "partitions", 0, "create the topic with `N` partitions, from 1 through 64")
	flags.StringVar(&f.order, "order", string(event.ByPartition),
		"the `ORDER` of the groups' records: partition or key")
	flags.DurationVar(&f.idWindow, "id-window", 0, "remember the id of each record for this `TIME` (new topic: 1h)")
	flags.BoolVar(&f.newBroker, "new-broker", false, "create the broker if it is missing, with the next settings")
	settings.IntVar(&f.capacity, "capacity", 0, "`N` records in a partition (file: 1,000,000; cluster: required)")
	settings.IntVar(&f.limits.MaxPayload, "max-payload", 0, "`BYTES` of a record (file: 1,048,576; cluster: 1,024)")
	settings.Int64Var(&f.limits.MaxBytes, "max-bytes", 0, "`BYTES` of all records (default: no limit)")
	settings.BoolVar(&f.limits.Binary, "binary", false, "allow payloads that are not UTF-8")
	settings.BoolVar(&f.limits.KafkaLimits, "kafka-limits", false,
		"allow dots, longer names and a capacity above 1,000 (file: on)")
	flags.SortFlags = false
	settings.SortFlags = false
	flags.AddFlagSet(settings)
	_ = cmd.RegisterFlagCompletionFunc("order",
		cobra.FixedCompletions([]string{"partition", "key"}, cobra.ShellCompDirectiveNoFileComp))
	return cmd
}

func (a *app) create(ctx context.Context, h home, f *createFlags, topic string, groups []string) error {
	order := event.Order(strings.ToLower(strings.TrimSpace(f.order)))
	if order != event.ByPartition && order != event.ByKey {
		return usagef("--order must be partition or key")
	}
	if f.idWindow < 0 || f.idWindow > event.MaxDelay || f.idWindow%time.Millisecond != 0 {
		return usagef("--id-window must be whole milliseconds from 0 through %dd", event.MaxDelay/(24*time.Hour))
	}
	b, err := a.openForCreate(ctx, h, f, topic, groups)
	if err != nil {
		return err
	}
	defer b.Close() //nolint:errcheck // always nil
	t, err := findTarget(b, h, []string{topic})
	missing := errors.As(err, new(*nameError))
	switch {
	case missing && !f.given("partitions"):
		what := "the topic " + topic
		if len(groups) > 0 {
			what += " with the groups " + strings.Join(groups, ", ")
		}
		return fmt.Errorf("%w\nTo create %s, add --partitions N", err, what)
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
	if t != nil && f.given("id-window") && f.idWindow < t.status.IDWindow && t.status.IDs > 0 {
		err := a.confirm(ctx, fmt.Sprintf("This shortens the id window of %s from %s to %s, so the topic forgets "+
			"up to %s early.\nA repeated send with such an id then makes a second record.", topic, t.status.IDWindow,
			f.idWindow, figure.Count(t.status.IDs, "id")))
		if err != nil {
			return err
		}
	}
	return a.createMissing(b, f, topic, missing, groups, order)
}

// createMissing makes the changes of create, and reports them.
func (a *app) createMissing(
	b *event.Broker, f *createFlags, topic string, isMissing bool, groups []string, order event.Order,
) (err error) {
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
	if isMissing {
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
	for _, group := range groups {
		if created, err = b.CreateGroup(topic, group, order); err != nil {
			return fmt.Errorf("group %s: %w\n%s", group, err, strings.Join(text, "\n"))
		}
		add("group", group, created)
	}
	result["topic"] = done[0]
	result["groups"] = done[1:]
	a.report(result, "%s", strings.Join(text, "\n"))
	if f.given("order") && len(groups) == 0 {
		a.warn("--order has had no effect, because an order belongs to a group, and no GROUP is given")
	}
	return nil
}

func checkNames(limits broker.Limits, topic string, groups []string) error {
	err := limits.CheckName("topic", topic)
	for _, group := range groups {
		err = cmp.Or(err, limits.CheckName("group", group))
	}
	return err
}

// openForCreate opens the broker. With --new-broker it creates one, but only if the topic and the groups will fit in.
func (a *app) openForCreate(
	ctx context.Context, h home, f *createFlags, topic string, groups []string,
) (*event.Broker, error) {
	if !f.newBroker {
		b, err := a.open(ctx, h)
		if errors.Is(err, errNoBroker) || errors.Is(err, broker.ErrInvalidArgument) && h.isMissing() {
			err = fmt.Errorf("%w\nTo create a broker, add --new-broker", err)
		}
		return b, err
	}
	switch {
	case !f.given("partitions"):
		return nil, usagef("--new-broker needs --partitions")
	case h.isCluster() && !f.given("capacity"):
		return nil, usagef("--new-broker needs --capacity for a cluster: the capacity that your programs ask for")
	}
	limits := broker.Limits{KafkaLimits: f.limits.KafkaLimits || !h.isCluster() && !f.given("kafka-limits")}
	if err := broker.CheckRange("partitions", f.partitions, 1, event.MaxPartitions); err != nil {
		return nil, err
	}
	if err := checkNames(limits, topic, groups); err != nil {
		return nil, err
	}
	if h.isCluster() {
		o := a.clusterOptions()
		o.MaxPayload = f.limits.MaxPayload
		o.MaxBytes = f.limits.MaxBytes
		o.Binary = f.limits.Binary
		o.KafkaLimits = f.limits.KafkaLimits
		b, err := natscluster.Connect(ctx, h.servers, h.name, f.capacity, o)
		return b, h.explain(err)
	}
	o := a.fileOptions()
	o.NoCreate = false
	o.Capacity = f.capacity
	o.MaxPayload = f.limits.MaxPayload
	o.MaxBytes = f.limits.MaxBytes
	if f.given("binary") {
		o.Binary = &f.limits.Binary
	}
	if f.given("kafka-limits") {
		o.KafkaLimits = &f.limits.KafkaLimits
	}
	return file.Open(h.path, o)
}
