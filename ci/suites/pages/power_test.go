//go:build linux

package pages_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"github.com/eventbroker/eventbroker/broker/admin/transfer"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// A disk is ext4 in an image. A copy of the image has just what the disk has, and nothing of the system's cache.
type disk struct {
	t             *testing.T
	image, folder string
}

func newDisk(t *testing.T, machine string) disk {
	d := disk{t, filepath.Join(machine, "image"), filepath.Join(machine, "data")}
	d.run(`mkdir "$2"; truncate -s 8G "$1"; mkfs.ext4 -q -E nodiscard,lazy_journal_init=1 "$1"; mount -o loop,noinit_itable "$1" "$2"`)
	t.Cleanup(func() { d.run(`umount "$2"`) })
	return d
}

func (d disk) run(script string) {
	output, err := exec.Command("sh", "-ec", script, "sh", d.image, d.folder).CombinedOutput()
	require.NoError(d.t, err, "%s", output)
}

// cutPower ends all writing to the image, so that its copy is of one instant.
func (d disk) cutPower() {
	const shutdown, withoutFlush = 0x8004587D, 2 // EXT4_IOC_SHUTDOWN, EXT4_GOING_FLAGS_NOLOGFLUSH
	folder, err := os.Open(d.folder)
	require.NoError(d.t, err)
	defer func() { _ = folder.Close() }()
	require.NoError(d.t, unix.IoctlSetPointerInt(int(folder.Fd()), shutdown, withoutFlush))
}

// boot goes on with a copy of the image.
func (d disk) boot() {
	d.run(`cp --sparse=always "$1" "$1.copy"; umount "$2"; mv "$1.copy" "$1"; mount -o loop,noinit_itable "$1" "$2"`)
}

const (
	powerSenders = 8
	powerTimeout = 2 * time.Minute
)

// CL-20. Three servers and two replicas lose power together. The clients end, too, so no witness is left. Each round has
// 20 losses. It runs itself again in a namespace of its own, so that its mounts disappear with the process.
func TestPower_NoAnsweredSendIsLost(t *testing.T) {
	rounds, _ := strconv.Atoi(os.Getenv("EVENTBROKER_ROUNDS"))
	if rounds == 0 {
		t.Skip("it needs root, and runs only with EVENTBROKER_ROUNDS")
	}
	if os.Getenv("POWER_ISOLATED") == "" {
		self := exec.Command(os.Args[0], "-test.run", t.Name(), "-test.timeout", "0")
		self.Env = append(os.Environ(), "POWER_ISOLATED=yes", "TMPDIR="+t.TempDir())
		self.Stdout, self.Stderr = os.Stdout, os.Stderr
		self.SysProcAttr = &syscall.SysProcAttr{Unshareflags: syscall.CLONE_NEWNS, Pdeathsig: syscall.SIGKILL}
		require.NoError(t, self.Run())
		return
	}
	var disks []disk
	s := startThreeMachines(t, func(machine string) { disks = append(disks, newDisk(t, machine)) })
	address := s.as("client") + "/orders"
	processes := slices.Concat(s.servers, s.replicas)
	var answered [powerSenders]atomic.Int64 // for each sender, which has its own partition
	var checked [powerSenders]int64

	for range 20 * rounds {
		b := s.openForPower(address)
		s.requireAnswered(b, &answered, &checked)
		stop := sendNumbers(b, &answered)
		for i := range answered { // so that the losses hit different steps of storing pages and snapshots
			enough := checked[i] + 20 + rand.Int64N(200)
			require.Eventually(t, func() bool { return answered[i].Load() >= enough }, powerTimeout, time.Millisecond)
		}
		for _, p := range processes { // otherwise a server could see the failure of its disk
			require.NoError(t, p.Pause())
		}
		for _, d := range disks {
			d.cutPower()
		}
		for _, p := range processes {
			p.Kill()
		}
		stop()
		for _, d := range disks {
			d.boot()
		}
		for _, p := range processes {
			require.NoError(t, p.Start())
		}
	}

	b := s.openForPower(address)
	clear(checked[:])
	s.requireAnswered(b, &answered, &checked)
	require.NoError(t, b.Close())
	report, err := transfer.Check(t.Context(), address, transfer.Options{Timeout: powerTimeout, Security: s.security()})
	require.NoError(t, err)
	require.Empty(t, report.Faults)
	require.Contains(t, s.replicas[0].WholeOutput(), "loaded a snapshot")
	fmt.Printf("%d losses of power; all %d records are there, in their order\n", 20*rounds, report.Event.Records)
}

// openForPower waits for the servers, and returns a broker with the topic t.
func (s *setup) openForPower(address string) (b *event.Broker) {
	o := eventbroker.Options{CA: s.security().CA, Timeout: powerTimeout, MaxBytes: 4 << 30}
	require.EventuallyWithT(s.t, func(c *assert.CollectT) {
		var err error
		b, err = eventbroker.At(s.t.Context(), address, o)
		assert.NoError(c, err)
	}, powerTimeout, 100*time.Millisecond)
	_, err := b.Create("t", powerSenders)
	require.NoError(s.t, err)
	return b
}

func numberedPayload(n int64) string { return strings.Repeat(fmt.Sprintf("%010d", n), 300) }

// sendNumbers sends to each partition the numbers that follow the answered ones. stop also closes the broker.
func sendNumbers(b *event.Broker, answered *[powerSenders]atomic.Int64) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var senders sync.WaitGroup
	for i := range answered {
		senders.Go(func() {
			for {
				if _, err := b.Send(ctx, "t", numberedPayload(answered[i].Load()), event.SendOptions{Partition: &i}); err != nil {
					return
				}
				answered[i].Add(1)
			}
		})
	}
	return func() {
		cancel()
		_ = b.Close() // the cluster is down
		senders.Wait()
	}
}

// requireAnswered reads the records after the checked ones. Each partition must have all answered records, and at most
// the one whose send was cut off. That record then counts as answered.
func (s *setup) requireAnswered(b *event.Broker, answered *[powerSenders]atomic.Int64, checked *[powerSenders]int64) {
	for i := range answered {
		for {
			records, err := b.Peek("t", "", i, checked[i], 1000)
			require.NoError(s.t, err)
			if len(records) == 0 {
				break
			}
			for _, r := range records {
				require.Equal(s.t, numberedPayload(checked[i]), r.Payload, "partition %d", i)
				checked[i]++
			}
		}
		require.GreaterOrEqual(s.t, checked[i], answered[i].Load(), "partition %d has lost answered sends", i)
		require.LessOrEqual(s.t, checked[i], answered[i].Load()+1)
		answered[i].Store(checked[i])
	}
}
