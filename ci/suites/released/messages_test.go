package released_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
)

const watermillFolder = "bindings/watermill"

// watermillModule returns today's module of the adapter.
func watermillModule(t *testing.T) tree { return tree{"today", todaysTree(t).path(watermillFolder)} }

// checkMessages lets a program work on its own messages, and on the sample of each release that has the adapter. The
// same program has written the samples with the verb send, and with the library and the adapter of the release.
func checkMessages(t *testing.T, adapter, sample, want string, run func(path, verb string) string) {
	path := filepath.Join(t.TempDir(), sample)
	run(path, "send")
	assert.Equal(t, want, run(path, "work"), "today")
	for _, release := range releaseTrees(t) {
		if release.has(adapter) {
			stored := unpackSample(t, filepath.Join("testdata", release.name, "messages", sample+".gz"))
			assert.Equal(t, want, run(temporaryFile(t, sample, stored), "work"), release.name)
		}
	}
}

func TestMessages_Dramatiq(t *testing.T) {
	t.Parallel()
	releaseTrees(t)
	const want = `default ['dramatiq'] [b'ann', b'7', b'shop']
other ['dramatiq'] [b'00000000-0000-0000-0000-000000000001']
['book', 'lamp', 'pen'] ['ValueError: no credit; at tasks.py:20 in bill']
capacity 100
`
	checkMessages(t, "bindings/python/src/eventbroker/dramatiq.py", "dramatiq.db", want, func(path, verb string) string {
		return todaysTree(t).run(t, venvPython(t), "ci/suites/released/testdata/dramatiq/tasks.py", path, verb)
	})
}

func TestMessages_Watermill(t *testing.T) {
	t.Parallel()
	releaseTrees(t)
	const want = `order-1 "a book\xff" map[customer:ann]
[billing] key ann history 1h0m0s
`
	program := watermillModule(t).buildAlone(t, todaysTree(t).path("ci/suites/released/testdata/watermill/main.go"))
	checkMessages(t, watermillFolder, "watermill.db", want, func(path, verb string) string {
		return todaysTree(t).run(t, program, path, verb)
	})
}
