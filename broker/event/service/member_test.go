package service

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/notice"
)

// A quietMember has nothing to say about its group, and panics in all other calls.
type quietMember struct{ Member }

func (quietMember) Order() string                              { return "" }
func (quietMember) IsPaused(context.Context) bool              { return false }
func (quietMember) Rejected() []int64                          { return nil }
func (quietMember) SetOverdue(context.Context, []Record) error { return nil }
func (quietMember) WaitingSends(context.Context) (int, error)  { return 0, nil }
func (quietMember) JoinWarning(context.Context) *notice.Entry  { return nil }
func (quietMember) OtherGroups(context.Context) string         { return "" }
func (quietMember) HasUnlogged() bool                          { return false }
func (quietMember) Runnable(time.Duration) ([]Record, []int64) { return nil, nil }
func (quietMember) SetStopping(context.Context) error          { return nil }
func (quietMember) Contact() (time.Time, error)                { return time.Time{}, nil }

// A listMember hands out the records that a test adds, and lists the settlements that have taken effect.
type listMember struct {
	quietMember
	records chan Record

	mu      sync.Mutex
	added   int64
	settled []string
	revoked int64 // a delivery that has ended, or 0
	fail    error // all calls of Settle and WaitIdleUnless fail with it

	nextFail error // the next call that asks for records fails with it, and settles nothing; needs no lock
}

func (m *listMember) Join(context.Context) (int, error)               { return 64, nil }
func (m *listMember) Hurry()                                          {}
func (m *listMember) Leave() error                                    { return nil }
func (m *listMember) Closed() bool                                    { return false }
func (m *listMember) Interruptions() uint64                           { return 0 }
func (m *listMember) WatchDeliveries(context.Context) <-chan struct{} { return make(chan struct{}) }
func (m *listMember) Backlog(context.Context) (Backlog, error)        { return Backlog{}, nil }

func (m *listMember) Paused(context.Context, int, int64) (time.Duration, error) { return 0, nil }

func (m *listMember) WaitIdle(ctx context.Context) error { return ctx.Err() }

func (m *listMember) WaitIdleUnless(context.Context, Holdups) (bool, error) { return false, m.fail }

func (m *listMember) Wait(ctx context.Context) error {
	<-ctx.Done()
	return ctx.Err()
}

// add adds records, whose deliveries count from 1.
func (m *listMember) add(count int) {
	for range count {
		m.added++
		m.records <- Record{Partition: int(m.added), Delivery: m.added, Attempt: 1}
	}
}

// takeSettled returns the settlements since the last call.
func (m *listMember) takeSettled() (list []string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	list, m.settled = m.settled, nil
	return list
}

func (m *listMember) Settle(_ context.Context, s Settlement) (Result, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.fail != nil {
		return late, m.fail
	}
	if s.Delivery == m.revoked {
		return late, nil
	}
	if s.Outcome != Keep {
		m.settled = append(m.settled, fmt.Sprint(s.Outcome, " ", s.Delivery))
	}
	return 1, nil
}

func (m *listMember) NextBatch(
	ctx context.Context, done []Settlement, maxRecords int, _ bool, timeout time.Duration,
) (results []Result, records []Record, err error) {
	if maxRecords > 0 && m.nextFail != nil {
		err, m.nextFail = m.nextFail, nil
		return nil, nil, err
	}
	for _, s := range done {
		result, _ := m.Settle(ctx, s)
		results = append(results, result)
	}
	ctx, cancel := within(ctx, timeout)
	defer cancel()
	if maxRecords > 0 && len(m.records) == 0 {
		select {
		case r := <-m.records:
			records = append(records, r)
		case <-ctx.Done():
		}
	}
	for len(records) < maxRecords && len(m.records) > 0 {
		records = append(records, <-m.records)
	}
	return results, records, nil
}

func (m *listMember) Next(ctx context.Context, done, taken *Record, timeout time.Duration) error {
	var settlements []Settlement
	if done != nil {
		settlements = append(settlements, done.settlement(Ack))
	}
	_, records, err := m.NextBatch(ctx, settlements, 1, false, timeout)
	if len(records) > 0 {
		*taken = records[0]
	}
	return err
}

func (m *listMember) Fetch(
	ctx context.Context, done []Settlement, maxRecords int, timeout time.Duration,
) ([]Record, time.Time, error) {
	_, records, err := m.NextBatch(ctx, done, maxRecords, false, timeout)
	return records, time.Now(), err
}

// withList runs a test with a fake clock on a service of a file that has joined.
func withList(t *testing.T, o Options, test func(*testing.T, *Service, *listMember)) {
	synctest.Test(t, func(t *testing.T) {
		m := &listMember{records: make(chan Record, 2*maxSettlements)}
		o.SetDefaults()
		s := New(m, Group{Broker: m, Home: "file"}, o)
		_, err := s.Join(t.Context())
		require.NoError(t, err)
		defer s.Close()
		synctest.Wait() // for the first calls of the service's own goroutines
		test(t, s, m)
	})
}
