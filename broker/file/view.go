package file

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A view is the state of the file at one position: a checkpoint, and the frames after it. It is not safe for
// concurrent use, and it is unusable after an error or a panic.
type view struct {
	journal
	saved   checkpoint  // without its State; Sessions is kept up to date
	level   codec.Level // the highest level of the checkpoint and the frames
	machine remote.FileMachine
}

func newView(blocks *cache, b base, saved checkpoint, level codec.Level) (*view, error) {
	m, err := event.NewFileMachine(saved.Settings.Capacity, broker.Options(saved.Settings.Limits), blocks, level, saved.State)
	if err != nil {
		return nil, damagedError(blocks.store.path, "the checkpoint at byte %d is malformed: %s", b.Checkpoint.Offset, err.Error())
	}
	saved.State = nil
	saved.Added = nil
	blocks.keepOnly(saved.Used)
	return &view{newJournal(blocks.store, b), saved, level, m}, nil
}

func loadView(blocks *cache, b base) (*view, error) {
	saved, level, err := blocks.store.readCheckpoint(b)
	if err != nil {
		return nil, err
	}
	return newView(blocks, b, saved, level)
}

// follow applies the frames up to a position of the view's journal.
func (v *view) follow(end int64) error {
	if v.at == end {
		return nil
	}
	if end < v.at || end > v.base.Start+v.base.Room {
		return v.damagedError()
	}
	data, err := v.read(end)
	for err == nil && v.at < end {
		var body []byte
		if body, _, err = v.peek(data); err != nil {
			return err
		}
		if len(body) < entryHead || kind(body[0]&^noRoomBit) >= linkFrame {
			return v.damagedError()
		}
		if e := readEntry(body); e.kind == callFrame {
			v.machine.Replay(e.Entry)
			v.note(&e)
		} else {
			v.apply(&e)
		}
		data = v.pass(data)
	}
	return err
}

// apply changes only the machine. If the entry has an effect, the caller must write it, or drop the view.
func (v *view) apply(e *entry) (result remote.Result, effect remote.Effect) {
	if e.kind == callFrame {
		result, effect = v.machine.Try(e.Entry)
	} else {
		effect = v.machine.End(e.Entry, e.kind == lossFrame)
	}
	if effect != remote.Nothing {
		v.note(e)
	}
	return result, effect
}

// note updates the level and the sessions after an entry that had an effect.
func (v *view) note(e *entry) {
	v.level = max(v.level, e.Level)
	if e.kind == callFrame {
		v.saved.Sessions[e.Session] = true
	} else {
		delete(v.saved.Sessions, e.Session)
	}
}

// retiredAfter returns the spaces that are not free while the anchor is at this position.
func (v *view) retiredAfter(anchored int64) []retired {
	list := v.saved.Retired
	for len(list) > 0 && list[0].Since <= anchored {
		list = list[1:]
	}
	return list
}

// taken returns the header, the space of the view, and the retired spaces.
func (v *view) taken(kept []retired) space {
	extents := append(slices.Clone(v.saved.Used), extent{0, headerSize}, v.base.extent())
	for _, r := range kept {
		extents = append(extents, r.Space...)
	}
	return newSpace(extents)
}
