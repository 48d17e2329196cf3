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
		return nil, fmt.Errorf("%w; %s", denial, l.permissionAdvice())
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
		found := cluster.Copy{Server: server, Leads: server == withPages[0]}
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

// readCopy reads the server's copy of the stream with this prefix. read gets the newest snapshot of the leader's index.
func (r copyReader) readCopy(
	ctx context.Context, prefix string, read func(context.Context, pages.Snapshot) error,
) error {
	return confirm(ctx, func() error {
		index, err := r.Snapshots(ctx)
		if err != nil && !errors.Is(err, errUnreadable) { // readPages finds that fault in the leader's own copy
			return err
		}
		if err := r.checkCurrent(ctx, prefix); err != nil {
			return err
		}
		if err = read(ctx, index.Newest); errors.Is(err, broker.ErrDamaged) {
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

// readLog reads all entries that the leader has, and requires those after the snapshot.
func (r copyReader) readLog(ctx context.Context, newest pages.Snapshot) error {
	info, err := r.info(ctx, "EB_", "")
	if err != nil {
		return err
	}
	dropped := r.origin.position(max(info.State.FirstSeq, 1) - 1)
	if newest.Through > 0 {
		dropped = min(dropped, newest.Through)
	}
	return r.readEntries(ctx, dropped, r.origin.position(info.State.LastSeq))
}

// readPages reads the whole stream of snapshots. Its messages come and go meanwhile, so the copy must have only what is
// wanted both before and after that.
func (r copyReader) readPages(ctx context.Context, newest pages.Snapshot) error {
	before, err := r.wanted(ctx)
	if err != nil {
		return err
	}
	found := contents{log: r.streamLog, subjects: map[string]subjectContents{}}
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
	after, err := r.wanted(ctx)
	if err != nil {
		return err
	}
	maps.DeleteFunc(before.pages, func(id pages.ID, _ bool) bool { return !after.pages[id] })
	for subject, count := range before.counts {
		before.counts[subject] = min(count, after.counts[subject])
	}
	return found.check(newest, before)
}

// A wantedContents is what each copy of the stream of snapshots must have.
type wantedContents struct {
	pages map[pages.ID]bool
	// counts has the leader's number of messages for each subject. Even a message that the broker no longer needs must
	// be readable, because a new server stops fetching at a message that its leader cannot read.
	counts map[string]uint64
}

func (r copyReader) wanted(ctx context.Context) (w wantedContents, err error) {
	if w.pages, err = r.Pages(); err != nil {
		return w, err
	}
	ctx, cancel := context.WithTimeout(ctx, listTime)
	defer cancel()
	w.counts, err = r.countMessages(ctx, r.subject(snapshotSubject)+".*")
	if w.counts[r.indexSubject()] > keptIndexes { // a server that restarts may skip a purge of old indexes
		w.counts[r.indexSubject()] = keptIndexes
	}
	return w, err
}

// A contents is what one copy of the stream of snapshots has.
type contents struct {
	log      *streamLog
	subjects map[string]subjectContents
	newest   snapshot // of the last index
}

type subjectContents struct {
	count    uint64
	isIntact bool   // for a page: its last message has the right checksum
	sum      uint32 // for a snapshot: the checksum of its chunks
}

func (c *contents) add(m *nats.Msg) {
	s := c.subjects[m.Subject]
	s.count++
	if name, isPage := strings.CutPrefix(m.Subject, c.log.pageSubject("")); isPage {
		id, ok := pages.ParseName(name)
		s.isIntact = ok && id.IsIntact(m.Data)
	} else if m.Subject != c.log.indexSubject() {
		s.sum = crc32.Update(s.sum, crc32.IEEETable, m.Data)
	} else if index := c.log.parseIndex(m.Data); index != nil {
		c.newest = index[0]
	}
	c.subjects[m.Subject] = s
}

// check requires the wanted contents, and the newest snapshot or a later one.
func (c *contents) check(newest pages.Snapshot, w wantedContents) error {
	lacks := func(format string, values ...any) error {
		return fmt.Errorf("%w: stream EBS_%s lacks %s", broker.ErrDamaged, c.log.name, fmt.Sprintf(format, values...))
	}
	missing := slices.DeleteFunc(pages.Sorted(w.pages), func(id pages.ID) bool {
		return c.subjects[c.log.pageSubject(id.String())].isIntact
	})
	switch {
	case len(missing) > 0:
		return lacks("%s, beginning with %s", figure.Count(len(missing), "page"), missing[0])
	case c.newest.Through < newest.Through:
		return lacks("the index of the snapshot through entry %d", newest.Through)
	case c.newest.Through > 0 && c.subjects[c.newest.Subject].sum != state.CRCResidue:
		return c.log.snapshotError(c.newest, errBadChunks)
	}
	for _, subject := range slices.Sorted(maps.Keys(w.counts)) {
		if c.subjects[subject].count < w.counts[subject] {
			return lacks("a message on the subject %q", subject)
		}
	}
	return nil
}
