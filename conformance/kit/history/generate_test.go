package history_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/history"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func TestGenerate_SameSeedSameScript(t *testing.T) {
	for _, system := range history.Systems {
		a, err := history.Generate(system, 7, 8, 25)
		require.NoError(t, err)
		b, err := history.Generate(system, 7, 8, 25)
		require.NoError(t, err)
		assert.Equal(t, a, b)
		assert.Len(t, a.Threads, 8)
		for _, calls := range a.Threads {
			assert.Len(t, calls, 25)
		}
		other, err := history.Generate(system, 8, 8, 25)
		require.NoError(t, err)
		assert.NotEqual(t, a, other)
	}
	_, err := history.Generate("assign", 1, 2, 2)
	assert.ErrorContains(t, err, "no histories")
}

// Threads often create the same topic, and do so many times in a history.
func TestGenerate_ManyBeginnings(t *testing.T) {
	for system, create := range map[string]string{"event": "create", "message": "create_topic"} {
		most := 0
		for seed := range uint64(100) {
			s, err := history.Generate(system, seed, 8, 25)
			require.NoError(t, err)
			makers := map[any]int{} // of each topic
			for _, calls := range s.Threads {
				for _, c := range calls {
					if c.Op == create {
						makers[c.Args[0]]++
					}
				}
			}
			maps.DeleteFunc(makers, func(_ any, n int) bool { return n < 2 })
			most = max(most, len(makers))
		}
		assert.GreaterOrEqual(t, most, 5, system)
	}
}

// The model performs the calls one after the other in a random order. That is
// linearizable, also if calls seem to take longer than they did.
func TestJudge_AcceptsWhatTheModelDoes(t *testing.T) {
	reached := map[string]bool{}
	for _, system := range history.Systems {
		for seed := range uint64(60) {
			h := simulate(t, system, seed, reached)
			j, err := history.Judge(h, ample)
			require.NoError(t, err)
			require.Equal(t, history.Linearizable, j.Verdict, "%s, seed %d: %s", system, seed, j.Anomaly)
		}
	}
	for _, op := range []string{
		"ack", "retry", "nack", "leave", "create", "create_topic", "publish_many", "ack_many", "cancel",
	} {
		assert.True(t, reached[op], "%s was never true", op)
	}
}

// Each thread has all its calls, whichever features the surface lacks.
func TestGenerateFor_DrawsOnlyWhatTheSurfaceHas(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	all := [][]string{nil, {"send"}, {surface.Next, "send", "create_group"}}
	for i := range surface.OperationFeatures {
		all = append(all, slices.Delete(slices.Clone(surface.OperationFeatures), i, i+1))
	}
	for _, features := range all {
		for seed := range uint64(30) {
			s, err := history.GenerateFor(features, "event", seed, 2, 5)
			require.NoError(t, err)
			require.Len(t, slices.Concat(s.Threads...), 10)
			require.Equal(t, s, s.For(features), "seed %d", seed)
			if !slices.Contains(features, surface.MaxBytes) {
				require.Empty(t, s.Options)
			}
			if !slices.Contains(features, surface.JoinWith) {
				require.NotContains(t, fmt.Sprintf("%#v", s), `"fail"`)
			}
		}
	}
}

// A mix for other calls would leave a small surface with little but publish.
func TestGenerateFor_ASmallSurfaceGetsDeliveries(t *testing.T) {
	for seed := range uint64(30) {
		s, err := history.GenerateFor(nil, "event", seed, 4, 25)
		require.NoError(t, err)
		require.Contains(t, fmt.Sprint(s.Threads), "poll t ", "seed %d", seed)
	}
}

// Records keep their ids only with the feature id.
func TestScript_ForASurfaceWithoutIDs(t *testing.T) {
	record := map[string]any{"payload": "a", "time": int64(0), "id": "x"}
	s := history.Script{System: "event", Threads: [][]corpus.Call{{
		{Op: "send", Args: []any{"t", "a", map[string]any{"time": int64(0), "id": "x"}}},
		{Op: "send_many", Args: []any{"t", []any{record}, map[string]any{"timeout": int64(0)}}},
		{Op: "cancel", Args: []any{"t", "x"}},
	}}}
	features := []string{"send", surface.SendMany}
	for i, next := range []string{surface.ID, surface.Cancel, ""} {
		assert.Equal(t, []int{0, 2, 3}[i], strings.Count(fmt.Sprint(s.For(features).Threads), "x"), features)
		features = append(features, next)
	}
}

// The results of some histories depend on each of these rules, so a broker that breaks it is found.
func TestGenerate_ReachesRareRules(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	var histories []history.History
	reached := map[string]bool{}
	for seed := range uint64(400) {
		histories = append(histories, simulate(t, "event", seed, reached))
	}
	for _, op := range []string{
		"pause", "resume", "is_paused", "retry_record_now", "retain", "create_group_at", "reject", "reject_id",
		"forget", "cancel_keeping_id", "end_delay",
	} {
		assert.True(t, reached[op], "%s was never true", op)
	}
	for name, change := range map[string]func(*model.EventRules){
		"hand-over": func(r *model.EventRules) {
			r.GoesOn = func(*model.EventGroup, model.EventCursor, string) bool { return false }
		},
		"deadline": func(r *model.EventRules) {
			correct := r.Deadline
			r.Deadline = func(g *model.EventGroup, c model.EventCursor) int64 { return correct(g, c) + 1 }
		},
		"jitter":    func(r *model.EventRules) { r.Jittered = func(backoff, _ int64) int64 { return backoff } },
		"max_bytes": func(r *model.EventRules) { r.Stored = func(*model.Event) int64 { return 0 } },
		"id window": func(r *model.EventRules) { r.Remembers = (*model.EventTopic).Kept },
		"kept id": func(r *model.EventRules) {
			r.Remembers = func(t *model.EventTopic, id string) (model.EventReceipt, bool) {
				receipt, recent := t.RecentIDs[id]
				return receipt, recent
			}
		},
		"id of a redelivery": func(r *model.EventRules) {
			r.Remembers = func(t *model.EventTopic, id string) (model.EventReceipt, bool) {
				if receipt, recent := t.RecentIDs[id]; recent {
					return receipt, true
				}
				return t.Kept(id)
			}
		},
		"order of dropping": func(r *model.EventRules) {
			r.Droppable = func(t *model.EventTopic, may func(*model.EventTopic, int) bool) (int, bool) {
				for _, p := range slices.Backward(t.Entered) {
					if may(t, p) {
						return p, true
					}
				}
				return 0, false
			}
		},
		"start": func(r *model.EventRules) {
			correct := r.StartOffset
			r.StartOffset = func(log *model.EventPartition, start int64) int64 {
				return correct(&model.EventPartition{Retained: log.Retained, Next: log.Next}, start)
			}
		},
		"exempt records": func(r *model.EventRules) { r.Exempt = func(*model.EventTopic, int) int { return 0 } },
		"replay":         func(r *model.EventRules) { r.HistoryHasRoom = func(*model.EventTopic) bool { return false } },
		"reason":         func(r *model.EventRules) { r.Reason = func(string) string { return "" } },
	} {
		rules := model.CorrectEventRules()
		change(&rules)
		differs := func(h history.History) bool {
			m, err := model.NewEventWith(rules, h.New, h.Options)
			require.NoError(t, err)
			return slices.ContainsFunc(h.Ops, func(op history.Op) bool {
				value, _ := m.Call(op.Call.Op, op.Call.Args)
				return !wire.Equal(value, op.Value)
			})
		}
		assert.True(t, slices.ContainsFunc(histories, differs), name)
	}
}

func simulate(t *testing.T, system string, seed uint64, reached map[string]bool) history.History {
	s, err := history.Generate(system, seed, 4, 20)
	require.NoError(t, err)
	m, err := model.New(system, s.New, s.Options)
	require.NoError(t, err)
	random := rand.New(rand.NewPCG(seed, 1))
	h := history.History{System: system, New: s.New, Options: s.Options}
	now := int64(0)
	last := map[int]int64{} // thread => return of its last call
	perform := func(thread int, op history.Op) {
		now += 10
		op.Thread = thread
		op.Value, err = m.Call(op.Call.Op, op.Call.Args)
		if err != nil {
			op.Error = corpus.KindOf(err)
			require.Contains(t, surface.Kinds, op.Error)
		}
		many, _ := op.Value.([]any)
		reached[op.Call.Op] = reached[op.Call.Op] || op.Value == true || slices.Contains(many, any(true)) || slices.Contains(many, any(int64(1)))
		op.From, op.To = max(last[thread]+1, now-random.Int64N(60)), now+random.Int64N(9)
		last[thread] = op.To
		h.Ops = append(h.Ops, op)
	}
	for _, call := range s.Before {
		perform(0, history.Op{Call: call})
	}
	for thread := range s.Threads {
		last[thread+1] = last[0]
	}
	for slices.ContainsFunc(s.Threads, func(left []corpus.Call) bool { return len(left) > 0 }) {
		if i := random.IntN(len(s.Threads)); len(s.Threads[i]) > 0 {
			perform(i+1, history.Op{Call: s.Threads[i][0]})
			s.Threads[i] = s.Threads[i][1:]
		}
	}
	return h
}
