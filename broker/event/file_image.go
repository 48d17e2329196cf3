package event

import (
	"bytes"
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A fileImage is the state of a [fileMachine]: an image without the records and dead letters, and the
// blocks that have them.
type fileImage struct {
	Image   *image
	Shelved map[string]shelvedImage // by topic
}

type shelvedImage struct {
	Records          []blockQueue             // by partition; empty if the topic has no records
	Letters          map[string]*lettersImage // by group, if it has some
	Bytes, OfLetters int64                    // that the whole topic counts for the budget
}

// NewFileMachine is for package file. It returns a machine with a state that Save has returned at this
// level, or without topics if the state is empty. It fails like [New].
func NewFileMachine(capacityPerPartition int, options Options, shelf remote.BlockReader, level codec.Level, state []byte) (remote.FileMachine, error) {
	plain, err := NewMachine(capacityPerPartition, options)
	if err != nil {
		return nil, err
	}
	m := fileMachine{plain.(*machine), &call{}}
	if m.shelf = shelf; len(state) == 0 {
		return m, nil
	}
	var saved fileImage
	if err := level.Decode(state, &saved); err != nil {
		return nil, err
	}
	m.Restore(saved.Image)
	for _, t := range m.broker.topics.all() {
		t.unshelve(saved.Shelved[t.name])
		m.growth += int64(partitionStateBytes * len(t.partitions) * len(t.groups)) // numbers and times get longer
		for _, g := range t.groups {
			m.growth += int64(g.keyed.stateGrowth() + g.tallyGrowth())
		}
	}
	return m, nil
}

func (t *topicState) unshelve(saved shelvedImage) {
	t.shelved = saved.Records
	for name, letters := range saved.Letters {
		t.groups[name].work.shelved = &shelvedLetters{*letters, t.machine.shelf}
	}
	t.countLetters(int(saved.OfLetters - t.stored.letters))
	t.count(int(saved.Bytes - t.stored.all))
}

func (m fileMachine) Save(level codec.Level, to remote.BlockWriter) (_ []byte, err error) {
	defer func() {
		switch p := recover().(type) {
		case nil:
		case remote.BlockError: // the machine is unchanged, so the caller may try again
			err = p.Err
		default:
			panic(p)
		}
	}()
	saved, blocks := fileImage{m.Snapshot().(*image), map[string]shelvedImage{}}, &packer{to: to, kept: map[remote.Block]remote.Block{}}
	for _, name := range slices.Sorted(maps.Keys(saved.Image.Topics)) { // so that the blocks of a topic stay together
		t, _ := m.broker.topics.find(name)
		saved.Shelved[name] = t.shelve(saved.Image.Topics[name], blocks, level)
	}
	for stamp, s := range saved.Image.Senders {
		if !s.Waiting { // its record is in a block now, or not needed
			s.Record = recordImage{}
			saved.Image.Senders[stamp] = s
		}
	}
	var state bytes.Buffer
	err = level.Write(&state, &saved)
	return state.Bytes(), err
}

// shelve moves the records and dead letters of the topic's image into blocks.
func (t *topicState) shelve(copied topicImage, to *packer, level codec.Level) shelvedImage {
	saved := shelvedImage{nil, map[string]*lettersImage{}, t.stored.all, t.stored.letters}
	for i, p := range copied.Partitions {
		if t.retained(i) == 0 {
			continue
		} else if saved.Records == nil {
			saved.Records = make([]blockQueue, len(t.partitions))
		}
		old := &blockQueue{First: p.Base, End: p.Base}
		if t.retained(i) > len(p.Records) {
			old = &t.shelved[i]
		}
		saved.Records[i] = old.extend(t.machine.shelf, to, len(p.Records), func(dst []byte, k int) []byte { return p.Records[k].appendItem(dst) })
		copied.Partitions[i] = partitionImage{Base: saved.Records[i].End}
	}
	names := slices.Sorted(maps.Keys(copied.Groups))
	t.shelveWindows(copied, names, saved.Records, to)
	for i := 0; copied.Delays != nil && i < len(t.partitions); i++ {
		copied.Delays.Partitions[i].shelve(t.machine.shelf, to)
	}
	for _, name := range names {
		g := copied.Groups[name]
		if letters := t.groups[name].work.shelved.extend(&g, to, level); letters != nil {
			saved.Letters[name] = letters
		}
		copied.Groups[name] = g
	}
	return saved
}

func (m fileMachine) Stored() (bytes int64) {
	for _, t := range m.broker.topics.all() {
		bytes += t.delays.stored()
		for i := range t.shelved {
			bytes += t.shelved[i].stored()
		}
		for _, g := range t.groups {
			bytes += g.work.shelved.stored() + g.keyed.stored()
		}
	}
	return bytes
}
