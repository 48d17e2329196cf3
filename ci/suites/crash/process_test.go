//go:build linux || darwin || windows

package crash

import (
	"context"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/stretchr/testify/require"
)

// side is a topic whose records the ledger does not see.
const side = "side"

// openWithShortTimeout opens a connection that expects a stopped process. On a busy machine, its calls may also time
// out before a process is stopped.
func (r *rig) openWithShortTimeout() (b *event.Broker) {
	r.await(func() (err error) {
		b, err = file.Open(r.path, file.Options{Timeout: 100 * time.Millisecond})
		return err
	})
	r.t.Cleanup(func() { _ = b.Close() })
	return b
}

// withAllLocks runs the test with each kind of lock that this system has.
func withAllLocks(t *testing.T, test func(t *testing.T)) {
	for name, value := range locks {
		t.Run(name, func(t *testing.T) {
			t.Setenv(switches, value)
			test(t)
		})
	}
}

func (r *rig) awaitMembers(b *event.Broker, topic, group string, names ...string) {
	r.t.Helper()
	r.await(func() error {
		members := r.describe(b, topic, group).Members
		return expect(slices.Equal(members, names), fmt.Sprintf("the members are %q, not %q", members, names))
	})
}

// stop stops the process again and again, until it is caught with the lock or without it. To find that out, it publishes
// to side, and returns how often that has succeeded.
func (r *rig) stop(p *process, withLock bool, b *event.Broker) (published int) {
	r.await(func() error {
		require.NoError(r.t, pause(p.cmd.Process))
		_, err := b.Publish(side, 0, "probe")
		if err == nil {
			published++
		} else {
			require.ErrorIs(r.t, err, broker.ErrTimedOut)
		}
		holdsLock := strings.Contains(fmt.Sprint(err), fmt.Sprintf("process %d holds the lock", p.cmd.Process.Pid))
		isPausedWithLock := withLock && holdsLock
		isPausedWithoutLock := !withLock && err == nil
		if isPausedWithLock || isPausedWithoutLock {
			return nil
		}
		require.NoError(r.t, resume(p.cmd.Process))
		return fmt.Errorf("the last publish returned %v", err) //nolint:errorlint // it may be nil
	})
	return published
}

func TestMembers_LeaveOnlyIfTheirProcessIsDead(t *testing.T) {
	withAllLocks(t, func(t *testing.T) {
		r := newRig(t, t.TempDir(), 0, "a")
		b := r.open(file.Options{})
		_, err := b.Create(side, 1)
		require.NoError(t, err)
		probe := r.openWithShortTimeout()
		stopped := r.start(program{role: "a"})
		r.awaitRecords(stopped, 0)
		r.stop(stopped, false, probe)

		// The living processes look for dead ones at least once for each kill.
		var times []time.Duration
		for range 5 {
			p := r.start(program{role: "a"})
			r.awaitMembers(b, topic, "a", stopped.name, p.name)
			killed := time.Now()
			r.kill(p)
			r.awaitMembers(b, topic, "a", stopped.name)
			times = append(times, time.Since(killed).Round(time.Millisecond))
		}
		fmt.Printf("%s: the members of killed processes left after %v\n", t.Name(), times)

		require.NoError(t, r.send(b, "k", 1))
		require.NoError(t, resume(stopped.cmd.Process))
		r.awaitRecords(stopped, 1)

		// Members also leave if no connection has seen the death.
		require.NoError(t, probe.Close())
		require.NoError(t, b.Close())
		r.kill(stopped)
		r.awaitMembers(r.open(file.Options{}), topic, "a")
	})
}

// With prefetch, killers follow each other until a worker has died with records ahead, whose handlers never began.
func TestKiller_IsTheOnlyRecordToBeGivenUp(t *testing.T) {
	workers := []program{
		{maxAttempts: 1},
		{maxAttempts: 3},
		{maxAttempts: 1, prefetch: 64},
		{maxAttempts: 2, prefetch: 64},
		{maxAttempts: 3, prefetch: 64},
	}
	for _, group := range []string{"a", byKey} {
		for _, worker := range workers {
			worker.role, worker.small = group, true
			name := fmt.Sprint(worker.maxAttempts, " attempts by ", orderOf(group), " with prefetch ", worker.prefetch)
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				r := newRig(t, t.TempDir(), 0, group)
				b := r.open(file.Options{})
				killers, deathsAhead := 0, 0
				r.ledger.verbs = map[string]func([]string){"holds": func(words []string) {
					if number(words[0]) > handlers {
						deathsAhead++
					}
				}}
				r.await(func() (err error) {
					r.surviveKiller(b, worker)
					killers++
					r.ledger.locked(func() {
						err = expect(worker.prefetch == 0 || deathsAhead > rounds(t), "no records were ahead")
					})
					return err
				})
				r.drain()
				t.Logf("%d killers, %d deaths with records ahead", killers, deathsAhead)
			})
		}
	}
}

// surviveKiller sends a killer among other records, and runs workers until only its dead letter is left. It restarts
// a worker each time the killer has killed it.
func (r *rig) surviveKiller(b *event.Broker, worker program) {
	group, attempts := worker.role, worker.maxAttempts
	r.sendBurst(b)
	_, err := b.Send(r.t.Context(), topic, "", event.SendOptions{Key: killer})
	require.NoError(r.t, err)
	r.sendBurst(b)
	deaths := 0
	r.await(func() error {
		idle := r.lag(b, topic, group) == 0
		for _, p := range slices.Clone(r.running) {
			if p.hasExited() {
				r.kill(p)
				deaths++
			}
		}
		require.LessOrEqual(r.t, deaths, max(attempts, 2)+1, "one more if it has not run alone")
		// The first worker is alone. One of two has no more partitions than handlers, so it takes no record ahead.
		for len(r.running) < min(1+deaths, 2) {
			r.doom(r.start(worker))
		}
		// A record must be a suspect before its last attempt, so it kills at least twice.
		return expect(idle && deaths >= max(attempts, 2), fmt.Sprint("records are left, or too few deaths: ", deaths))
	})
	r.kill(r.running...)

	failures, err := b.Failures(topic, group)
	require.NoError(r.t, err)
	lost := slices.DeleteFunc(failures, func(f event.Failure) bool { return f.Reason != "the process was lost" })
	require.Len(r.t, lost, 1)
	require.Equal(r.t, killer, lost[0].Record.Key())
	_, err = b.Discard(topic, group, event.Deliveries(lost))
	require.NoError(r.t, err)
}

func TestStoppedHolder_Continues(t *testing.T) {
	withAllLocks(t, func(t *testing.T) {
		testStoppedHolder(t, func(r *rig, holder *process) {
			require.NoError(t, resume(holder.cmd.Process))
			r.awaitRecords(holder, r.account(holder).records+10)
			r.kill(holder)
		})
	})
}

func TestStoppedHolder_IsKilled(t *testing.T) {
	withAllLocks(t, func(t *testing.T) { testStoppedHolder(t, func(r *rig, holder *process) { r.kill(holder) }) })
}

// testStoppedHolder stops a publisher while it holds the lock. Meanwhile a publish, a settlement, a leave and a
// service each need the lock, on connections of their own.
func testStoppedHolder(t *testing.T, release func(*rig, *process)) {
	r := newRig(t, t.TempDir(), 0, "a")
	logged := captureLog(t)
	b := r.open(file.Options{})
	_, err := b.Create(side, 1)
	require.NoError(t, err)
	_, err = b.Publish(side, 0, "first")
	require.NoError(t, err)
	publishing, settling := r.openWithShortTimeout(), r.openWithShortTimeout()
	leaving, serving := r.openWithShortTimeout(), r.openWithShortTimeout()

	var consumer *event.Consumer
	sideTopic, err := settling.Topic(side)
	require.NoError(t, err)
	r.await(func() error {
		consumer, err = sideTopic.Join("settling", "m")
		return err
	})
	var taken event.Taken
	r.await(func() error {
		taken, err = consumer.Next(t.Context(), nil, 1)
		return err
	})
	r.await(func() error {
		_, err = leaving.Join(side, "leaving", "m")
		return err
	})
	held, finish := context.WithCancel(t.Context())
	var service *event.Service
	r.await(func() error {
		service, err = serving.Serve(side, "serving", func(context.Context, *event.HeldRecord) error {
			<-held.Done()
			return nil
		}, event.ServeOptions{})
		return err
	})
	defer finish()
	r.await(func() error { return expect(r.describe(b, side, "serving").Partitions[0].InFlight, "no handler runs") })

	holder := r.start(program{role: publisher})
	r.awaitRecords(holder, 1)
	published := 1 + r.stop(holder, true, publishing)

	_, err = consumer.Next(t.Context(), []event.Settlement{taken.Records[0].Settle(event.Ack)}, 0)
	require.ErrorIs(t, err, broker.ErrUnknownOutcome)
	_, err = leaving.Leave(side, "leaving", "m")
	require.ErrorIs(t, err, broker.ErrUnknownOutcome)
	finish()
	r.await(func() error {
		return expect(strings.Contains(logged(), "waiting for the file"), "the log is: "+logged())
	})
	// Reading needs no lock.
	require.Equal(t, published, r.lag(b, side, "settling"))
	require.Equal(t, []string{"m"}, r.describe(b, side, "leaving").Members)
	require.NoError(t, b.Backup(filepath.Join(t.TempDir(), "backup")))

	release(r, holder)
	r.await(func() error {
		return expect(r.describe(b, side, "settling").Partitions[0].Committed == 1, "the settlement is not carried out")
	})
	r.awaitMembers(b, side, "leaving")
	var offset int64
	r.await(func() error {
		offset, err = publishing.Publish(side, 0, "last")
		return err
	})
	require.EqualValues(t, published, offset, "a publish that timed out has had an effect")
	r.await(func() error { return expect(r.lag(b, side, "serving") == 0, "the service stands still") })
	require.True(t, service.Running())
	require.NoError(t, service.Close())
	r.drain()
}

// captureLog redirects the default logger, and returns a function that reads what it has logged.
func captureLog(t *testing.T) func() string {
	f, err := os.Create(filepath.Join(t.TempDir(), "log"))
	require.NoError(t, err)
	log.SetOutput(f)
	t.Cleanup(func() {
		log.SetOutput(os.Stderr)
		_ = f.Close()
	})
	return func() string {
		text, err := os.ReadFile(f.Name())
		require.NoError(t, err)
		return string(text)
	}
}
