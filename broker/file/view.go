package file

import (
	"bytes"
	"context"
	"errors"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// View is [Open] with [Options.NoCreate], for a program that mostly reads. While no process has the file open, calls
// that only read need no right to write, change nothing, and create no lock file. The broker becomes an ordinary
// connection with the first other call, or when it finds the file in use. That call may then fail like Open. For
// a backup, it always fails.
func View(path string, o Options) (*event.Broker, error) {
	o.NoCreate = true
	if err := o.check(); err != nil {
		return nil, err
	}
	v := &viewer{path: path, options: o.withDefaults()}
	c, err := v.read(func(*localState) {})
	switch {
	case err != nil:
		return nil, err
	case c != nil:
		return c.broker(), nil
	}
	has := v.local.saved.Settings
	if err := o.match(has, path); err != nil {
		return nil, err
	}
	return private.NewRemote(v, has.Limits), nil
}

// A viewer is a [remote.Client] that connects only when it must. It has the file open only during a call, so a backup
// can replace the file.
type viewer struct {
	path    string
	options Options

	mu       sync.Mutex // guards the rest
	client   *client    // nil until the viewer has connected
	isClosed bool
	local    *localState // nil if it must be loaded again
	source   *closedFile // from which local was loaded; it is closed again
	end      []byte      // the bytes behind the last call, as they were then
}

var (
	_ remote.Addresser  = (*viewer)(nil)
	_ remote.DiskUser   = (*viewer)(nil)
	_ remote.FileViewer = (*viewer)(nil)
)

// read calls use with the state of the closed file. If the file is in use, it returns a connection instead.
func (v *viewer) read(use func(*localState)) (*client, error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.client == nil && !v.isClosed {
		err := readClosed(v.path, func(f *closedFile) error {
			if err := v.update(f); err != nil {
				return err
			}
			use(v.local)
			if f.isDisturbed() { // an inspection skips a block that it cannot read
				return errBusy
			}
			return nil
		})
		if err != nil {
			v.local = nil
		}
		if !errors.Is(err, errBusy) {
			return nil, err
		}
	}
	return v.connectLocked(reader)
}

// update loads the state unless the file is unchanged, and makes it read its blocks from f.
func (v *viewer) update(f *closedFile) error {
	if v.local != nil && f.isLike(v.source) {
		v.local.store.device = f.store.device
		if bytes.Equal(v.end, v.readEnd()) { // the time of a change is coarse
			return nil
		}
	}
	local, found, err := readState(f.store, f.info.Size())
	if err != nil {
		return err
	}
	if found.isTorn {
		found.warnOfTear(v.options.Logger)
	}
	v.local = local
	v.source = f
	v.end = v.readEnd()
	return nil
}

func (v *viewer) readEnd() []byte {
	end, _ := v.local.store.read(make([]byte, frameHead), v.local.epoch.offset(v.local.at))
	return end
}

func (v *viewer) connect() (*client, error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.connectLocked(writer)
}

func (v *viewer) connectLocked(as role) (_ *client, err error) {
	if v.isClosed {
		return nil, broker.ErrClosed
	}
	if v.client == nil {
		v.local = nil
		v.client, err = openAs(as, v.path, v.options, newTuning())
	}
	return v.client, err
}

// Call implements [remote.Client].
func (v *viewer) Call(ctx context.Context, call []byte, keepTrying bool) ([]byte, error) {
	e := entry{callFrame, remote.Entry{Time: time.Now(), Level: codec.Latest, Call: call}}
	var result remote.Result
	var c *client
	var err error
	if private.IsQuery(&e.Entry) {
		c, err = v.read(func(local *localState) { result = local.apply(&e).Result })
	} else {
		c, err = v.connect()
	}
	switch {
	case err != nil:
		return nil, err
	case c != nil:
		return c.Call(ctx, call, keepTrying)
	case result.Error != nil:
		return nil, result.Error
	}
	return result.Value, nil
}

// Watch implements [remote.Client]. If it cannot connect, it pauses, because its caller tries again at once.
func (v *viewer) Watch(ctx context.Context, condition []byte) error {
	c, err := v.connect()
	if err != nil {
		time.Sleep(checkInterval)
		return err
	}
	return c.Watch(ctx, condition)
}

// Backup implements [event.Broker.Backup].
func (v *viewer) Backup(path string) error {
	c, err := v.connect()
	if err != nil {
		return err
	}
	return c.Backup(path)
}

// Close implements [remote.Client].
func (v *viewer) Close(ctx context.Context) error {
	v.mu.Lock()
	v.isClosed = true
	v.local = nil
	c := v.client
	v.mu.Unlock()
	if c == nil {
		return nil
	}
	return c.Close(ctx)
}

// Address implements [remote.Addresser].
func (v *viewer) Address() string {
	absolute, _ := osfile.RealPath(v.path) // empty if the file is gone
	return absolute
}

// ViewsFile tells package event that the home is a file.
func (*viewer) ViewsFile() {}
