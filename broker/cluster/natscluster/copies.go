package natscluster

// Only a stream's leader answers requests for messages. But a consumer reads the copy of the server on which it runs.
// NATS chooses that server by chance, so a check creates consumers until one is on the wanted server.

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// silentTime is how long a server may ignore its leader before it counts as down. NATS takes minutes to say so.
const silentTime = 5 * time.Second

var (
	errOffline = errors.New("the server is down or cut off; start it, or replace it")
	errBehind  = errors.New("the server is down, or is still fetching its copy; check again later")
)

func (l *streamLog) CheckCopies(ctx context.Context, c cluster.CopyCheck) ([]cluster.Copy, error) {
	if runsAlone(l.conn) {
		return nil, nil
	}
	// The check has a connection of its own. Otherwise its pages would hold up the entries, and a missing permission
	// would stop the replica.
	ctx, refuse := context.WithCancelCause(ctx)
	defer refuse(nil)
	r := copyReader{streamLog: &streamLog{dialer: l.apart()}, CopyCheck: c}
	copies, err := r.readAll(ctx, refuse)
	if denial := r.denied.get(); denial != nil {
		return nil, fmt.Errorf(`%w; allow the replica's user to publish to "$JS.API.CONSUMER.CREATE.EBS_%s.*"`,
			denial, l.name)
	}
	return copies, cmp.Or(err, ctx.Err())
}

// A copyReader reads the copy of one server after the other.
type copyReader struct {
	*streamLog
	cluster.CopyCheck
}

func (r copyReader) readAll(ctx context.Context, refuse func(error)) (copies []cluster.Copy, err error) {
	if r.conn, err = r.dial(refuse); err != nil {
		return nil, err
	}
	defer r.conn.Close()
	if r.js, err = jetstream.New(r.conn); err != nil {
		return nil, err
	}
	var withLog, withPages []string
	err = confirm(ctx, func() (err error) {
		if err = r.findStreams(ctx, 1); err == nil {
			withLog, err = serversOf(r.entries)
		}
		if err == nil {
			withPages, err = serversOf(r.snapshots)
		}
		return err
	})
	if err != nil || max(len(withLog), len(withPages)) == 1 {
		return nil, err
	}
	for _, server := range slices.Compact(slices.Sorted(slices.Values(slices.Concat(withLog, withPages)))) {
		r.onlyServer = server
		var errs [2]error
		if slices.Contains(withLog, server) {
			errs[0] = r.readCopy(ctx, "EB_", r.readLog)
		}
		if slices.Contains(withPages, server) && (errs[0] == nil || isFault(errs[0])) {
			errs[1] = r.readCopy(ctx, "EBS_", r.readPages)
		}
		found := cluster.Copy{Server: server, Leads: server == withPages[0], Faults: []string{}}
		for _, err := range errs {
			if isFault(err) {
				found.Faults = append(found.Faults, err.Error())
			} else if err != nil {
				found.Unread = err.Error()
			}
		}
		copies = append(copies, found)
	}
	return copies, nil
}

// isFault reports whether confirm has found damage.
func isFault(err error) bool { return errors.As(err, new(*remote.Error)) }

// serversOf returns the names of the servers that store a stream, the leader first.
func serversOf(s jetstream.Stream) ([]string, error) {
	info := s.CachedInfo()
	if info.Cluster == nil || info.Cluster.Leader == "" {
		return nil, errNoLeader
	}
	servers := []string{info.Cluster.Leader}
	for _, other := range info.Cluster.Replicas {
		servers = append(servers, other.Name)
	}
	if len(servers) < info.Config.Replicas {
		return nil, fmt.Errorf("stream %s has only %d of its %d servers", info.Config.Name, len(servers),
			info.Config.Replicas)
	}
	return servers, nil
}

// readCopy reads the server's copy of the stream with this prefix. read gets the position of the newest snapshot.
func (r copyReader) readCopy(ctx context.Context, prefix string, read func(context.Context, uint64) error) error {
	return confirm(ctx, func() error {
		index, err := r.Snapshots(ctx)
		if err != nil && !errors.Is(err, errUnreadable) { // the leader's own copy shows that fault
			return err
		}
		if err := r.checkCurrent(ctx, prefix); err != nil {
			return err
		}
		if err = read(ctx, index.Newest.Through); errors.Is(err, broker.ErrDamaged) {
			return cmp.Or(r.checkCurrent(ctx, prefix), err)
		}
		return err
	})
}

// checkCurrent fails if the server lacks messages only because it is behind.
func (r copyReader) checkCurrent(ctx context.Context, prefix string) error {
	info, err := r.info(ctx, prefix, "")
	if err != nil || info.Cluster == nil {
		return err
	}
	for _, other := range info.Cluster.Replicas {
		switch {
		case other.Name != r.onlyServer:
		case other.Offline || other.Active > silentTime:
			return errOffline
		case !other.Current:
			return errBehind
		}
	}
	return nil
}

func (r copyReader) readLog(ctx context.Context, through uint64) error {
	return r.readEntries(ctx, through, r.End)
}

// readPages reads the whole stream of snapshots. The copy needs the pages, and a snapshot through this position or a
// later one.
func (r copyReader) readPages(ctx context.Context, through uint64) error {
	before, err := r.Pages()
	if err != nil {
		return err
	}
	found := contents{log: r.streamLog, isIntact: map[pages.ID]bool{}, sums: map[string]uint32{}}
	r.appended.Store(true) // so that consume ends if no message comes
	each := func(m *nats.Msg, meta *nats.MsgMetadata) error {
		r.appended.Store(true)
		r.Read(len(m.Data))
		found.add(m)
		if meta.NumPending == 0 {
			return errEnough
		}
		return nil
	}
	err = r.consume(ctx, r.snapshots, &tail{log: r.streamLog, from: 1, each: each})
	if !errors.Is(err, errEnough) && !errors.Is(err, errStalled) {
		return err
	}
	after, err := r.Pages()
	if err != nil {
		return err
	}
	maps.DeleteFunc(before, func(id pages.ID, _ bool) bool { return found.isIntact[id] || !after[id] })
	return found.check(through, pages.Sorted(before))
}

// A contents is what one copy of the stream of snapshots has.
type contents struct {
	log      *streamLog
	isIntact map[pages.ID]bool // says it of the last message of each page
	sums     map[string]uint32 // subject of a snapshot => checksum of its chunks
	newest   snapshot          // of the last index
}

func (c *contents) add(m *nats.Msg) {
	if name, isPage := strings.CutPrefix(m.Subject, c.log.pageSubject("")); isPage {
		if id, ok := pages.ParseName(name); ok {
			c.isIntact[id] = id.IsIntact(m.Data)
		}
	} else if m.Subject != c.log.indexSubject() {
		c.sums[m.Subject] = crc32.Update(c.sums[m.Subject], crc32.IEEETable, m.Data)
	} else if index := c.log.parseIndex(m.Data); index != nil {
		c.newest = index[0]
	}
}

func (c *contents) check(through uint64, missing []pages.ID) error {
	switch {
	case len(missing) > 0:
		return fmt.Errorf("%w: stream EBS_%s lacks %s, beginning with %s", broker.ErrDamaged, c.log.name,
			figure.Count(len(missing), "page"), missing[0])
	case c.newest.Through < through:
		return fmt.Errorf("%w: stream EBS_%s lacks the index of the snapshot through entry %d", broker.ErrDamaged,
			c.log.name, through)
	case c.newest.Through > 0 && c.sums[c.newest.Subject] != state.CRCResidue:
		return c.log.snapshotError(c.newest, errBadChunks)
	}
	return nil
}
