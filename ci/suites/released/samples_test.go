package released_test

import (
	"bytes"
	"compress/gzip"
	"io"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// sampleFolders has today's folder of the samples, and then each folder that they have had before. Without
// the earlier folders, a commit that moves a sample could also change it.
var sampleFolders = []string{"ci/suites/released/testdata", "conformance/released/testdata"}

// addedSample matches a line of git log --raw: the blob, the path in its folder, and the release unless
// the sample belongs to a level or a format.
var addedSample = regexp.MustCompile(
	`(?m)^:.* (\w+) A\t(?:` + strings.Join(sampleFolders, "|") + `)(/(?:([0-9a-f]{7})|(?:file|level|pubsub)-\d+)/.*)$`)

// Every sample is as it was first committed. A release with samples cannot leave releases.txt.
func TestSamples_Unchanged(t *testing.T) {
	var listed []string
	for _, release := range releaseTrees(t) {
		listed = append(listed, release.name)
	}
	today := todaysTree(t)
	history := today.run(t, "git", append([]string{"-c", "core.quotePath=false", "log", "--raw", "--no-abbrev", "--no-renames",
		"--full-history", "--topo-order", "--diff-filter=A", "--format=", "--"}, sampleFolders...)...)
	first := map[string]string{} // today's path => blob
	sampled := map[string]bool{}
	for _, added := range addedSample.FindAllStringSubmatch(history, -1) { // newest first
		if strings.Contains(added[2], "/programs/") { // the history has such files, but they are no stored data
			continue
		}
		first[sampleFolders[0]+added[2]] = added[1]
		sampled[added[3]] = true
	}
	delete(sampled, "")
	assert.ElementsMatch(t, listed, slices.Collect(maps.Keys(sampled)),
		"list A has the releases in releases.txt, list B the releases with committed samples")

	var present []string
	for _, path := range slices.Sorted(maps.Keys(first)) {
		if today.has(path) {
			present = append(present, path)
		} else {
			t.Errorf("the sample %s is gone. Restore it: git show %s > %[1]s", path, first[path])
		}
	}
	blobs := strings.Fields(today.run(t, "git", append([]string{"hash-object", "--"}, present...)...))
	require.Len(t, blobs, len(present))
	for i, path := range present {
		if blobs[i] != first[path] {
			t.Errorf("the sample %s has changed. Restore it: git show %s > %[1]s", path, first[path])
		}
	}
}

// unpackSample returns the content of a compressed sample.
func unpackSample(t *testing.T, path string) string {
	packed, err := os.ReadFile(path)
	require.NoError(t, err)
	reader, err := gzip.NewReader(bytes.NewReader(packed))
	require.NoError(t, err)
	content, err := io.ReadAll(reader)
	require.NoError(t, err)
	return string(content)
}
