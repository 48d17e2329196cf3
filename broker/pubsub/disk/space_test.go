//go:build linux || windows

package disk_test

import (
	"errors"
	"fmt"
	"path/filepath"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// A space is where a journal is stored. fill uses up the room, so that no file
// can grow; free undoes that.
type space struct {
	fill, free func()
}

// fillUp checks that disk.Open and the methods of a journal fail and change nothing
// while there is no room, and succeed when there is room again.
func fillUp(r space, folder string, options disk.Options) {
	path := filepath.Join(folder, "journal")
	r.fill()
	if _, err := disk.Open(path, options); !errors.Is(err, broker.ErrDiskFull) {
		panic(fmt.Sprint("no room for a new journal, but: ", err))
	}
	if left := must(filepath.Glob(path + "*")); len(left) != 0 {
		panic(fmt.Sprint("left behind: ", left))
	}
	r.free()
	j := must(disk.Open(path, options))
	s := newScript(1)
	for _, journal := range []engine.Journal{j, s.memory} { // only a state that grows fills the disk
		check(journal.CreateTopic("topic-0", engine.TopicOptions{}))
	}
	for range 3 {
		if _, failed := s.makeSome(j, func(made, _ int) bool { return made == 100 }); failed > 0 {
			panic("no room, but there is")
		}
		r.fill()
		made, _ := s.makeSome(j, func(_, failed int) bool { return failed == 20 })
		fmt.Println(made, "calls fitted into the file")
		check(j.Close())
		j = must(disk.Open(path, options))
		if diff := s.diff(must(j.Load())); diff != "" {
			panic("after calls that failed: " + diff)
		}
		r.free()
	}
	check(j.Close())
}

// makeSome makes calls until enough of them have succeeded or failed.
func (s *script) makeSome(j *disk.Journal, enough func(made, failed int) bool) (made, failed int) {
	for !enough(made, failed) {
		c := s.memory.next(s.rng.IntN)
		err := c.make(j)
		switch {
		case err == nil:
			check(c.make(s.memory))
			made++
		case errors.Is(err, broker.ErrDiskFull):
			failed++
		default:
			panic(err)
		}
	}
	return made, failed
}
