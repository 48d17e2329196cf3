package natscluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"sort"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

// errCodeNoStorage is JetStream's error for a stream whose max_bytes a server cannot provide.
const errCodeNoStorage jetstream.ErrorCode = 10047

// A quota limits the bytes of all copies of the streams.
type quota struct {
	owner, setting string
	limit, used    int64
}

// free is an upper bound, because an account cannot learn what other accounts store on its servers.
func (q quota) free() int64 { return max(q.limit-q.used, 0) }

// CheckSpace fails with [broker.ErrDiskFull] if an import of this size exceeds the quota of the account, or the
// max_file_store of a server that runs alone. Servers in a cluster tell that limit only to their system account.
// CheckSpace only logs a warning if the peak might not fit, or if the servers do not answer.
func (t *transport) CheckSpace(ctx context.Context, size, peak int64) error {
	logger := t.dialer.logger
	q, copies, err := t.askForQuota(ctx, peak)
	switch needed := size * copies; {
	case ctx.Err() != nil:
		return ctx.Err()
	case err != nil:
		logger.Warn("cannot ask the servers for their room, so the copy goes on unchecked",
			"advice", "the check needs a user who may use JetStream, such as admin", "error", err)
	case needed > q.free():
		return fmt.Errorf("%w: the copy needs about %s bytes on %s, but %s has at most %s of %s free; "+
			"raise its %s by at least %s, to have room for the log and the snapshots, too",
			broker.ErrDiskFull, figure.Number(needed), figure.Count(copies, "server"), q.owner,
			figure.Number(q.free()), figure.Number(q.limit), q.setting, figure.Number(peak*copies-q.free()))
	case peak*copies > q.free():
		logger.Warn("the copy and its snapshots may fill "+q.owner+", which stops all senders there; "+
			"less is free if other accounts store data on the same servers",
			"free_at_most", q.free(), "needed", peak*copies, "raise", q.setting)
	}
	return nil
}

// askForQuota returns the quota with the least space, and the number of servers that store the log. It may ignore a
// quota that has space for the wanted bytes on each server.
func (t *transport) askForQuota(ctx context.Context, wanted int64) (q quota, copies int64, err error) {
	// It has a connection of its own, because a missing permission would end the transport.
	d := t.dialer.apart()
	ctx, refuse := context.WithCancelCause(ctx)
	defer refuse(nil)
	conn, err := d.dial(refuse)
	if err != nil {
		return q, 0, err
	}
	defer conn.Close()
	js, err := jetstream.New(conn)
	if err != nil {
		return q, 0, err
	}
	ctx, cancel := context.WithTimeout(ctx, storeTime)
	defer cancel()
	account, err := js.AccountInfo(ctx)
	var log jetstream.Stream
	if err == nil {
		log, err = js.Stream(ctx, "EB_"+d.name)
	}
	if err != nil {
		return q, 0, cmp.Or(context.Cause(ctx), err)
	}
	config := log.CachedInfo().Config
	copies = int64(config.Replicas)
	q = accountQuota(account, copies)
	if runsAlone(conn) {
		// A stream that has reserved space does not keep other streams from using it.
		used, reserved := int64(account.Store), int64(account.ReservedStore)
		limit := reserved + reservable(ctx, js, config.Name, used+wanted)
		if limit < min(q.limit, used+wanted) {
			q = quota{"the NATS server", "max_file_store", limit, used}
		}
	}
	return q, copies, nil
}

func accountQuota(account *jetstream.AccountInfo, copies int64) quota {
	q := quota{"the NATS account", "max_file", account.Limits.MaxStore, int64(account.Store)}
	if tier, found := account.Tiers[fmt.Sprint("R", copies)]; found { // its limit is for one copy
		q.limit = tier.Limits.MaxStore * copies
		q.used = int64(tier.Store)
	}
	if q.limit <= 0 {
		q.limit = math.MaxInt64
	}
	return q
}

// reservable returns how many bytes a server that runs alone could reserve for a new stream. It returns wanted if the
// server has more, or does not tell. No request returns this number. But the server compares it with the max_bytes of
// a new stream, before it refuses that stream because of its invalid subject and its name that is in use.
func reservable(ctx context.Context, js jetstream.JetStream, stream string, wanted int64) int64 {
	exceeds := func(bytes int) bool {
		config := jetstream.StreamConfig{Name: stream, Subjects: []string{".."}, MaxBytes: int64(bytes)}
		_, err := js.CreateStream(ctx, config)
		refusal, ok := errors.AsType[*jetstream.APIError](err)
		return ok && refusal.ErrorCode == errCodeNoStorage
	}
	most := int(min(wanted, math.MaxInt))
	if !exceeds(most) {
		return wanted
	}
	return int64(sort.Search(most, exceeds)) - 1
}
