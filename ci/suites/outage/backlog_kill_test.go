//go:build linux

package outage

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/require"
)

// A moment is when a kill happens: right after a message with the subject, whose subject or data has the pattern.
type moment struct{ name, subject, pattern string }

const pageName = `\.snapshot\.\w+\.p\d`

// Each moment meets each kind of kill, because their numbers have no common divisor.
var moments = []moment{
	{"a page is stored", "eventbroker.orders.snapshot.>", pageName},
	{"a backup is read", "", ""},
	{"a page is fetched", "$JS.API.STREAM.MSG.GET.EBS_orders", pageName},
	{"a send is logged", "eventbroker.orders.log.*", "0000"},
	{"a snapshot is listed", "eventbroker.orders.snapshot.*.index", ""},
	{"a page is deleted", "$JS.API.STREAM.PURGE.EBS_orders", pageName},
	{"the log is cut", "$JS.API.STREAM.PURGE.EB_orders", ""},
}

// A kill has its victims. If it is total, calls stand still until they run again.
type kill struct {
	name    string
	isTotal bool
	victims []*natstest.Process
}

// kills returns the kinds of kills. The older replica comes first, and usually serves.
func (s site) kills(replicas []*natstest.Process) []kill {
	var all []*natstest.Process
	for _, server := range s.Servers {
		all = append(all, &server.Process)
	}
	pages, _ := s.stream("EBS_orders")
	log, _ := s.stream("EB_orders")
	older := kill{"the older replica", false, replicas[:1]}
	both := kill{"both replicas", true, replicas}
	return []kill{
		older, both, older, {"the leader of the pages", false, all[pages : pages+1]},
		older, both, {"the leader of the log", false, all[log : log+1]},
		older, both, {"all servers", true, all},
	}
}

// A round has 100 kills.
func TestBacklog_SurvivesKills(t *testing.T) {
	skipInShortForm(t)
	t.Parallel()
	s := newSite(t, servers, plainAccount)
	flags := []string{"--snapshot-bytes", "65536"}
	replicas := []*natstest.Process{s.replica(flags...), s.replica(flags...)}
	l := startBacklog(s)
	count := 100 * rounds(t)
	backups := 0
	for i := range count {
		kills := s.kills(replicas)
		k := kills[i%len(kills)]
		m := moments[i%len(moments)]
		t.Logf("%s kill %d: %s, while %s", time.Now().Format(time.TimeOnly), i+1, k.name, m.name)
		if m.subject != "" {
			s.awaitMoment(m)
			s.kill(k.victims...)
			l.revive(k)
		} else {
			backups++
			l.killDuringBackup(k)
		}
		if k.victims[0] == replicas[0] && !k.isTotal {
			slices.Reverse(replicas)
		}
		for _, p := range replicas {
			require.True(t, p.Running(), "a replica has ended")
		}
	}
	l.finish()
	s.awaitEqualReplicas(len(replicas))
	fmt.Printf("%d kills; %d records reached each group once and in order; %d backups are right\n",
		count, l.sent.Load(), backups)
}

func (s site) awaitMoment(m moment) {
	conn, err := nats.Connect(s.URL(), nats.Timeout(longTimeout))
	require.NoError(s.t, err)
	defer conn.Close()
	messages, err := conn.SubscribeSync(m.subject)
	require.NoError(s.t, err)
	pattern := regexp.MustCompile(m.pattern)
	for ctx := s.longContext(); ; {
		seen, err := messages.NextMsgWithContext(ctx)
		require.NoError(s.t, err, "waiting until %s", m.name)
		if pattern.MatchString(seen.Subject + string(seen.Data)) {
			return
		}
	}
}

// revive requires progress without the victims if that is possible, and then starts them one after the other.
func (l *backlog) revive(k kill) {
	if !k.isTotal {
		l.awaitProgress()
	}
	for _, p := range k.victims {
		starts := strings.Count(p.WholeOutput(), ready) // 0 for a server
		require.NoError(l.t, p.Start())
		l.await(func() error {
			require.True(l.t, p.Running(), "%s has ended", p.Args)
			return expect(starts == 0 || strings.Count(p.WholeOutput(), ready) > starts, "the replica is not ready")
		})
	}
	require.NoError(l.t, l.Ready())
	l.awaitProgress()
}
