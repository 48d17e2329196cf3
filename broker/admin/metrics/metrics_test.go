package metrics

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/prometheus/client_golang/prometheus/testutil/promlint"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

func get(h http.Handler, path string) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	h.ServeHTTP(w, httptest.NewRequest(http.MethodGet, path, nil))
	return w
}

func withoutComments(text string) string {
	return regexp.MustCompile("(?m)^#.*\n").ReplaceAllString(text, "")
}

func withGroup(g event.GroupStatus, due time.Time) func() (map[string]event.TopicStatus, error) {
	g.Name = "g"
	return func() (map[string]event.TopicStatus, error) {
		return map[string]event.TopicStatus{"t": {
			Partitions: 4,
			Capacity:   10,
			Full:       1,
			Retained:   17,
			Sent:       90,
			Delayed:    6,
			NextDue:    due,
			IDs:        8,
			Duplicates: 13,
			Blocked:    event.Blocked{ByBytes: 2, ByBatch: 3, ForDelays: 4},
			Groups:     []event.GroupStatus{g},

			History: event.History{
				Duration: 90 * time.Second, MaxBytes: 5000, Records: 31, Bytes: 4100,
				Since: time.Now().Add(-80 * time.Second),
			},
		}}, nil
	}
}

func TestMetrics(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		text := get(Handler(withGroup(event.GroupStatus{
			Members:      []string{"secret-1", "secret-2"},
			Lag:          12,
			InFlight:     3,
			Retrying:     5,
			DeadLetters:  7,
			Damaged:      4,
			Acknowledged: 71,
			Failed:       26,
			Oldest:       time.Now().Add(-time.Hour),
			WaitingSince: time.Now().Add(-time.Minute),
			Since:        time.Now().Add(-1500 * time.Millisecond),
			Reason:       "secret",
			FailedAt:     time.Now(),
			PausedSince:  time.Now().Add(-45 * time.Second),
		}, time.Now().Add(-20*time.Second)), nil), "/metrics").Body.String()
		assert.Equal(t, `eventbroker_group_acknowledged_records_total{group="g",topic="t"} 71
eventbroker_group_damaged_partitions{group="g",topic="t"} 4
eventbroker_group_dead_letters{group="g",topic="t"} 7
eventbroker_group_failed_attempts_total{group="g",topic="t"} 26
eventbroker_group_in_flight_records{group="g",topic="t"} 3
eventbroker_group_lag_records{group="g",topic="t"} 12
eventbroker_group_members{group="g",topic="t"} 2
eventbroker_group_oldest_delivery_age_seconds{group="g",topic="t"} 1.5
eventbroker_group_oldest_record_age_seconds{group="g",topic="t"} 60
eventbroker_group_paused{group="g",topic="t"} 1
eventbroker_group_paused_seconds{group="g",topic="t"} 45
eventbroker_group_replaying{group="g",topic="t"} 0
eventbroker_group_retrying_records{group="g",topic="t"} 5
eventbroker_topic_blocked_partitions{cause="batch",topic="t"} 3
eventbroker_topic_blocked_partitions{cause="delayed",topic="t"} 4
eventbroker_topic_blocked_partitions{cause="max_bytes",topic="t"} 2
eventbroker_topic_capacity_records{topic="t"} 40
eventbroker_topic_delayed_records{topic="t"} 6
eventbroker_topic_duplicate_records_total{topic="t"} 13
eventbroker_topic_full_partitions{topic="t"} 1
eventbroker_topic_history_age_seconds{topic="t"} 80
eventbroker_topic_history_bytes{topic="t"} 4100
eventbroker_topic_history_limit_bytes{topic="t"} 5000
eventbroker_topic_history_limit_seconds{topic="t"} 90
eventbroker_topic_history_records{topic="t"} 31
eventbroker_topic_overdue_seconds{topic="t"} 20
eventbroker_topic_partitions{topic="t"} 4
eventbroker_topic_remembered_ids{topic="t"} 8
eventbroker_topic_retained_records{topic="t"} 17
eventbroker_topic_sent_records_total{topic="t"} 90
eventbroker_up 1
`, withoutComments(text))
		problems, err := promlint.New(strings.NewReader(text)).Lint()
		require.NoError(t, err, "the parser")
		assert.Empty(t, problems)

		page, err := os.ReadFile("../../docs/monitoring.md")
		require.NoError(t, err)
		names := regexp.MustCompile(`eventbroker_(up|topic_\w+|group_\w+)`)
		for _, name := range names.FindAllString(text, -1) {
			assert.Contains(t, string(page), "| `"+name+"` |")
		}
		assert.Subset(t, names.FindAllString(text, -1), names.FindAllString(string(page), -1))
	})
}

func TestAges(t *testing.T) {
	future := time.Now().Add(time.Hour)
	for name, c := range map[string]struct {
		group event.GroupStatus
		zeros int
	}{
		"nothing waits":             {event.GroupStatus{}, 2},
		"a clock is ahead":          {event.GroupStatus{Lag: 1, InFlight: 1, WaitingSince: future, Since: future}, 2},
		"the record has no time":    {event.GroupStatus{Lag: 1}, 1},
		"nor has its delivery one":  {event.GroupStatus{Lag: 1, InFlight: 1}, 0},
		"an old record is replayed": {event.GroupStatus{WaitingSince: time.UnixMilli(1), Lag: 1, Replaying: true}, 1},
	} {
		text := get(Handler(withGroup(c.group, future), nil), "/metrics").Body.String()
		assert.Equal(t, c.zeros, strings.Count(text, "age_seconds{group"), name)
		assert.Equal(t, c.zeros, strings.Count(text, `age_seconds{group="g",topic="t"} 0`+"\n"), name)
	}
}

func TestAnOverdueRecordWaitsForEachGroup(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		status := event.TopicStatus{NextDue: time.Now().Add(-time.Hour), Groups: []event.GroupStatus{{Name: "g"}}}
		inspect := func() (map[string]event.TopicStatus, error) {
			return map[string]event.TopicStatus{"t": status}, nil
		}
		text := get(Handler(inspect, nil), "/metrics").Body.String()
		assert.Contains(t, text, `eventbroker_group_oldest_record_age_seconds{group="g",topic="t"} 3600`+"\n")
	})
}

func TestCollector_OfABroker(t *testing.T) {
	b, err := event.New(1, event.Options{})
	require.NoError(t, err)
	_, err = b.Create("orders", 1)
	require.NoError(t, err)
	c := NewCollector(b.InspectAll)
	assert.Equal(t, 1+len(topicMetrics), testutil.CollectAndCount(c)) // also checks Describe
	require.NoError(t, b.Close())
	assert.Zero(t, testutil.ToFloat64(c))
}

func TestHealth_HidesTheError(t *testing.T) {
	for want, err := range map[string]error{
		"503 unhealthy: unreachable\n": fmt.Errorf("%w: nats://user:secret@host", broker.ErrUnreachable),
		"503 unhealthy\n":              &os.PathError{Op: "open", Path: "secret.db", Err: os.ErrPermission},
		"200 ok\n":                     nil,
	} {
		failing := Handler(func() (map[string]event.TopicStatus, error) { return nil, err }, nil)
		unhealthy := Handler(withGroup(event.GroupStatus{}, time.Time{}), func() error { return err })
		for _, h := range []http.Handler{failing, unhealthy} {
			w := get(h, "/healthz")
			assert.Equal(t, want, fmt.Sprint(w.Code, " ", w.Body))
		}
		assert.NotContains(t, get(failing, "/metrics").Body.String(), "secret")
	}
}

func TestHandler_ABrokerThatHangsGetsOneCall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var calls atomic.Int64
		release := make(chan struct{})
		h := Handler(func() (map[string]event.TopicStatus, error) {
			calls.Add(1)
			<-release
			return nil, nil
		}, nil)
		for range 2 {
			began := time.Now()
			answers := make(chan *httptest.ResponseRecorder)
			for _, path := range []string{"/metrics", "/healthz"} {
				for range maxRequests + 1 {
					go func() { answers <- get(h, path) }()
				}
			}
			got := map[string]int{}
			for range 2 * (maxRequests + 1) {
				w := <-answers
				got[fmt.Sprint(time.Since(began), " ", w.Code, " ", withoutComments(w.Body.String()))]++
			}
			assert.Equal(t, map[string]int{
				"0s 429 too many requests at once\n": 2,
				"5s 200 eventbroker_up 0\n":          maxRequests,
				"5s 503 unhealthy: timed out\n":      maxRequests,
			}, got)
		}
		assert.EqualValues(t, 1, calls.Load())
		close(release)
		synctest.Wait()
		assert.Equal(t, http.StatusOK, get(h, "/healthz").Code)
	})
}

// A request that shares a call has its own 5 seconds, although an earlier request gives up on that call.
func TestHealth_WaitsItsWholeTimeForASharedCall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := Handler(func() (map[string]event.TopicStatus, error) {
			time.Sleep(callTimeout + time.Second)
			return nil, nil
		}, nil)
		first := make(chan int, 1)
		go func() { first <- get(h, "/healthz").Code }()
		time.Sleep(callTimeout - time.Second)
		assert.Equal(t, http.StatusOK, get(h, "/healthz").Code)
		assert.Equal(t, http.StatusServiceUnavailable, <-first)
		time.Sleep(callTimeout) // lets the call end
	})
}

type deadlineRecorder struct {
	*httptest.ResponseRecorder
	deadline time.Time
}

func (d *deadlineRecorder) SetWriteDeadline(t time.Time) error {
	d.deadline = t
	return nil
}

func TestHandler_LimitsTheTimeOfASlowReader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &deadlineRecorder{ResponseRecorder: httptest.NewRecorder()}
		h := Handler(withGroup(event.GroupStatus{}, time.Time{}), nil)
		h.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/metrics", nil))
		assert.Equal(t, 10*time.Second, time.Until(w.deadline))
	})
}

func TestMetrics_SumUpTheBytesOfAllTopics(t *testing.T) {
	text := get(Handler(func() (map[string]event.TopicStatus, error) {
		return map[string]event.TopicStatus{
			"a": {UsedBytes: 300, BrokerMaxBytes: 1000},
			"b": {UsedBytes: 40, BrokerMaxBytes: 1000},
		}, nil
	}, nil), "/metrics").Body.String()
	assert.Contains(t, text, "\neventbroker_used_bytes 340\n")
	assert.Contains(t, text, "\neventbroker_max_bytes 1000\n")
}
