package natscluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sort"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

// importFactor is how many times its size an import may take on a server: it is in the log, and in the snapshots that
// the replicas save meanwhile.
const importFactor = 3

// errCodeNoStorage is JetStream's error for a stream whose max_bytes a server cannot provide.
const errCodeNoStorage jetstream.ErrorCode = 10047

// CheckRoom is for package transfer. It fails with [broker.ErrDiskFull] if the import of a broker of this size might
// exceed the quota of the account, or the max_file_store of a server that runs alone. Servers in a cluster tell that
// limit only to their system account. If the servers do not answer, for example because the user lacks the permission,
// CheckRoom logs a warning and returns nil.
func CheckRoom(ctx context.Context, url, name string, size int64, o Options) error {
	d, err := newDialer(url, name, clientInbox, o.Security, slog.New(slog.DiscardHandler)) // the import warns, too
	if err != nil {
		return err
	}
	asking, refuse := context.WithCancelCause(ctx)
	defer refuse(nil)
	err = askForRoom(asking, d, refuse, size)
	if err == nil || errors.Is(err, broker.ErrDiskFull) || ctx.Err() != nil {
		return cmp.Or(ctx.Err(), err)
	}
	cmp.Or(o.Logger, slog.Default()).Warn("cannot ask the servers for their room, so the copy goes on unchecked",
		"error", cmp.Or(context.Cause(asking), err))
	return nil
}

func askForRoom(ctx context.Context, d *dialer, refused func(error), size int64) error {
	conn, err := d.dial(refused)
	if err != nil {
		return err
	}
	defer conn.Close()
	js, err := jetstream.New(conn)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, storeTime)
	defer cancel()
	account, err := js.AccountInfo(ctx)
	if err != nil {
		return err
	}
	log, err := js.Stream(ctx, "EB_"+d.name)
	if err != nil {
		return err
	}
	config := log.CachedInfo().Config
	copies := int64(config.Replicas)
	needed := importFactor * size * copies
	why := fmt.Sprintf("%s bytes, %d times on %s", figure.Number(size), importFactor, figure.Count(copies, "server"))
	full := func(limit int64, used uint64, what, remedy string) error {
		free := max(limit-int64(used), 0)
		if limit < 0 || needed <= free {
			return nil
		}
		return fmt.Errorf("%w: the copy needs about %s bytes (%s), but %s has only %s of %s free; %s",
			broker.ErrDiskFull, figure.Number(needed), why, what, figure.Number(free), figure.Number(limit), remedy)
	}
	quota, used := account.Limits.MaxStore, account.Store
	if tier, found := account.Tiers[fmt.Sprint("R", copies)]; found { // its limit is for one copy
		quota, used = tier.Limits.MaxStore*copies, tier.Store
	}
	if err := full(quota, used, "the NATS account", "raise its max_file"); err != nil || !runsAlone(conn) {
		return err
	}
	limit := serverLimit(ctx, js, config.Name, int64(account.Store)+needed)
	return full(limit, account.Store, "the NATS server", "raise its max_file_store")
}

// serverLimit returns how many bytes a server that runs alone can store, or at least as many as wanted if that is more
// or unknown. No request returns this limit. But the server compares it with the max_bytes of a new stream, before it
// refuses that stream because of its invalid subject.
func serverLimit(ctx context.Context, js jetstream.JetStream, stream string, wanted int64) int64 {
	exceeds := func(bytes int) bool {
		config := jetstream.StreamConfig{Name: stream, Subjects: []string{".."}, MaxBytes: int64(bytes)}
		_, err := js.CreateStream(ctx, config)
		refusal, ok := errors.AsType[*jetstream.APIError](err)
		return ok && refusal.ErrorCode == errCodeNoStorage
	}
	if !exceeds(int(wanted)) {
		return wanted
	}
	return int64(sort.Search(int(wanted), exceeds)) - 1
}
