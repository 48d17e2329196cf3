// Package metrics shows an event broker to Prometheus, and answers health checks. The metrics have
// the names of topics and groups, but no payloads, keys, headers, members or reasons.
package metrics

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/problem"
)

// NewCollector returns a collector that calls inspect for each scrape. Pass [event.Broker.InspectAll].
// Scrapes that overlap share one call. If the call fails or takes more than 5 seconds, the only
// metric is eventbroker_up, with the value 0.
func NewCollector(inspect func() (map[string]event.TopicStatus, error)) prometheus.Collector {
	return collector{share(inspect)}
}

type collector struct {
	inspect func() (map[string]event.TopicStatus, error)
}

var (
	up        = prometheus.NewDesc("eventbroker_up", "1 if the broker could be read, otherwise 0.", nil, nil)
	usedBytes = prometheus.NewDesc("eventbroker_used_bytes",
		"What all topics count for max_bytes, without their histories.", nil, nil)
	maxBytes = prometheus.NewDesc("eventbroker_max_bytes",
		"The limit at which senders wait or fail; missing without that limit, and without topics.", nil, nil)
)

// A metric has one value for each topic or for each group. A negative value is unknown, and is left out.
type metric[Status any] struct {
	desc  *prometheus.Desc
	kind  prometheus.ValueType
	value func(Status) float64
}

const (
	gauge   = prometheus.GaugeValue
	counter = prometheus.CounterValue
	unknown = -1
)

func ofTopic(name, help string) *prometheus.Desc {
	return prometheus.NewDesc("eventbroker_topic_"+name, help, []string{"topic"}, nil)
}

func blockedBy(cause string) *prometheus.Desc {
	return prometheus.NewDesc("eventbroker_topic_blocked_partitions",
		"Partitions that refuse records, although they are below their capacity.", []string{"topic"},
		prometheus.Labels{"cause": cause})
}

func ofGroup(name, help string) *prometheus.Desc {
	return prometheus.NewDesc("eventbroker_group_"+name, help, []string{"topic", "group"}, nil)
}

var topicMetrics = []metric[admin.Topic]{
	{ofTopic("sent_records_total", "Records that have entered a partition."), counter,
		func(t admin.Topic) float64 { return float64(t.Sent) }},
	{ofTopic("duplicate_records_total", "Records that were dropped because the topic remembered their id."), counter,
		func(t admin.Topic) float64 { return float64(t.Duplicates) }},
	{ofTopic("retained_records",
		"Queued records; without the history, and without those that only the window of a group holds."), gauge,
		func(t admin.Topic) float64 { return float64(t.Retained) }},
	{ofTopic("delayed_records", "Delayed records that have not entered their partition."), gauge,
		func(t admin.Topic) float64 { return float64(t.Delayed) }},
	{ofTopic("overdue_seconds", "How long the earliest of the delayed records has been due."), gauge,
		func(t admin.Topic) float64 { return age(t.NextDue, 0) }},
	{ofTopic("remembered_ids", "Ids within the id window; each counts 64 bytes for max_bytes."), gauge,
		func(t admin.Topic) float64 { return float64(t.IDs) }},
	{ofTopic("capacity_records", "Capacity of all partitions together; during a replay, more may be queued."), gauge,
		func(t admin.Topic) float64 { return float64(t.Capacity) * float64(t.Partitions) }},
	{ofTopic("partitions", "Partitions of the topic."), gauge,
		func(t admin.Topic) float64 { return float64(t.Partitions) }},
	{ofTopic("full_partitions", "Partitions that refuse records because of their capacity."), gauge,
		func(t admin.Topic) float64 { return float64(t.Full) }},
	{ofTopic("history_records", "Settled records that the history keeps."), gauge,
		func(t admin.Topic) float64 { return float64(t.History.Records) }},
	{ofTopic("history_bytes", "Size of the records in the history."), gauge,
		func(t admin.Topic) float64 { return float64(t.History.Bytes) }},
	{ofTopic("history_age_seconds", "Age of the oldest record in the history; missing if it has no time."), gauge,
		func(t admin.Topic) float64 { return age(t.History.Since, t.History.Records) }},
	{ofTopic("history_limit_bytes", "Size up to which the history keeps records; 0 without this limit."), gauge,
		func(t admin.Topic) float64 { return float64(t.History.MaxBytes) }},
	{ofTopic("history_limit_seconds", "Time for which the history keeps records; 0 without this limit."), gauge,
		func(t admin.Topic) float64 { return float64(t.History.Duration) / 1000 }},
	{blockedBy("max_bytes"), gauge, func(t admin.Topic) float64 { return float64(t.Blocked.ByBytes) }},
	{blockedBy("batch"), gauge, func(t admin.Topic) float64 { return float64(t.Blocked.ByBatch) }},
	{blockedBy("delayed"), gauge, func(t admin.Topic) float64 { return float64(t.Blocked.ForDelays) }},
}

var groupMetrics = []metric[admin.Group]{
	{ofGroup("lag_records", "Records that the group has not settled."), gauge,
		func(g admin.Group) float64 { return float64(g.Lag) }},
	{ofGroup("oldest_record_age_seconds",
		"Longest wait of a record for the group, since it was sent or due; missing if it has no time, "+
			"and during a replay."), gauge,
		func(g admin.Group) float64 { return age(g.WaitingSince, g.Lag) }},
	{ofGroup("in_flight_records", "Records that members hold, including prefetched records."), gauge,
		func(g admin.Group) float64 { return float64(g.InFlight) }},
	{ofGroup("oldest_delivery_age_seconds",
		"Longest time for which a member has held a record in flight; missing if no delivery has a time."), gauge,
		func(g admin.Group) float64 { return age(g.Since, g.InFlight) }},
	{ofGroup("retrying_records", "Records that have a failed attempt and are not settled."), gauge,
		func(g admin.Group) float64 { return float64(g.Retrying) }},
	{ofGroup("dead_letters", "Dead letters of the group."), gauge,
		func(g admin.Group) float64 { return float64(g.DeadLetters) }},
	{ofGroup("damaged_partitions", "Partitions in which a damaged block holds up the group."), gauge,
		func(g admin.Group) float64 { return float64(g.Damaged) }},
	{ofGroup("members", "Members of the group."), gauge,
		func(g admin.Group) float64 { return float64(len(g.Members)) }},
	{ofGroup("paused", "1 if the group is paused, otherwise 0."), gauge,
		func(g admin.Group) float64 { return oneIf(g.PausedSince != nil) }},
	{ofGroup("paused_seconds", "How long the group has been paused."), gauge,
		func(g admin.Group) float64 { return age(g.PausedSince, 0) }},
	{ofGroup("replaying", "1 if the group gets records of the history, otherwise 0."), gauge,
		func(g admin.Group) float64 { return oneIf(g.Replaying) }},
	{ofGroup("acknowledged_records_total", "Deliveries that were acknowledged."), counter,
		func(g admin.Group) float64 { return float64(g.Acknowledged) }},
	{ofGroup("failed_attempts_total", "Attempts that have failed."), counter,
		func(g admin.Group) float64 { return float64(g.Failed) }},
}

func oneIf(isTrue bool) float64 {
	if isTrue {
		return 1
	}
	return 0
}

// age returns the seconds since the time of the oldest of some records.
func age[Count int | int64](oldest *time.Time, records Count) float64 {
	switch {
	case oldest != nil:
		return max(time.Since(*oldest).Seconds(), 0) // the sender's clock may be ahead
	case records > 0:
		return unknown
	}
	return 0
}

func (collector) Describe(to chan<- *prometheus.Desc) {
	to <- up
	to <- usedBytes
	to <- maxBytes
	for _, m := range topicMetrics {
		to <- m.desc
	}
	for _, m := range groupMetrics {
		to <- m.desc
	}
}

func (c collector) Collect(to chan<- prometheus.Metric) {
	topics, err := c.inspect()
	if err != nil {
		to <- prometheus.MustNewConstMetric(up, gauge, 0)
		return
	}
	to <- prometheus.MustNewConstMetric(up, gauge, 1)
	if used, limit := problem.Bytes(topics); limit > 0 {
		to <- prometheus.MustNewConstMetric(usedBytes, gauge, float64(used))
		to <- prometheus.MustNewConstMetric(maxBytes, gauge, float64(limit))
	}
	for name, status := range topics {
		t := admin.NewTopic(name, status)
		collect(to, topicMetrics, t, name)
		for _, g := range t.Groups {
			collect(to, groupMetrics, g, name, g.Name)
		}
	}
}

// collect sends the known values of the metrics. The labels must be UTF-8; all valid names are.
func collect[Status any](to chan<- prometheus.Metric, metrics []metric[Status], status Status, labels ...string) {
	for _, m := range metrics {
		if value := m.value(status); value >= 0 {
			to <- prometheus.MustNewConstMetric(m.desc, m.kind, value, labels...)
		}
	}
}
