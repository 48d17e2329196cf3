//go:build linux

package released_test

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const (
	levelFile = "broker/internal/codec/level.go"
	internal  = "broker/event/internal/"
)

var latestLevel = regexp.MustCompile(`Latest Level = (\d+)`)

// levelOf returns the highest level of the format that the tree knows.
func levelOf(t *testing.T, tr tree) int {
	if !tr.has(levelFile) { // 0.1.0
		return 1
	}
	found := latestLevel.FindStringSubmatch(tr.read(t, levelFile))
	require.NotNil(t, found)
	level, err := strconv.Atoi(found[1])
	require.NoError(t, err)
	return level
}

// probeMethod returns what publish appends to a payload from the made-up level on.
const probeMethod = `func (r *Replicated) Probe() string {
	if !r.hasLevel(%d) {
		return ""
	}
	r.probe += "#"
	return r.probe
}`

// nextLevel returns a file for go build -overlay that raises the level as a later version would.
// The level has a new operation, and new fields in front of calls, results and the state.
// New clients set some of them, and send only with the new operation. The
// level also corrects the operation publish, which now numbers its payloads; a file keeps the count.
func nextLevel(t *testing.T) string {
	today := todaysTree(t)
	level := levelOf(t, today)
	field := fmt.Sprintf("\nProbe string `level:\"%d\"`", level+1)
	replaced := map[string]string{}
	for name, edits := range map[string][][2]string{
		levelFile:                     {{fmt.Sprint("Latest Level = ", level), fmt.Sprint("Latest Level = ", level+1)}},
		internal + "base/send.go":     {{"type Sent struct {", "type Sent struct {" + field}},
		internal + "protocol/call.go": {{"Op string //", "Op string" + field + " //"}}, // Op must stay the first field
		internal + "protocol/operation.go": {
			{"var (", fmt.Sprintf("var (\nProbe = define(%d, \"probe\", Flows, always(remote.Added))", level+1)},
		},
		internal + "client/sender.go": {
			{"op = protocol.StartSend\n", "op = protocol.Probe\n"},
			{"Payload: payload,", `Payload: payload, Probe: "start_send",`},
		},
		internal + "machine/apply.go": {
			{"switch op {", "switch op {\ncase protocol.Probe:\nreturn m.apply(protocol.Find(c.Probe, 1), direct)"},
			{"t.Publish(c.Partition, c.Payload)", "t.Publish(c.Partition, c.Payload+m.core.Probe())"},
		},
		internal + "core/replicated.go": {
			{"type Replicated struct {", "type Replicated struct {\nprobe string"},
			{"// Number returns", fmt.Sprintf(probeMethod, level+1) + "\n// Number returns"},
		},
		internal + "core/replicated_sender.go":     {{"Sent{Position: receipt}", `Sent{Probe: "sent", Position: receipt}`}},
		internal + "core/snapshot.go":              {{"stored.File{", "stored.File{Probe: r.probe, "}},
		internal + "core/snapshot_restore.go":      {{"r.Restore(file.Image)", "r.Restore(file.Image)\nr.probe = file.Probe"}},
		internal + "stored/state.go":               {{"type File struct {", "type File struct {" + field}},
		internal + "stored/dead_letter.go":         {{"type DeadLetter struct {", "type DeadLetter struct {" + field}},
		internal + "snapshot/save_dead_letters.go": {{"{Record: record,", `{Probe: "letter", Record: record,`}},
		"broker/file/checkpoint.go":                {{"type checkpoint struct {", "type checkpoint struct {" + field}},
	} {
		source := today.read(t, name)
		for _, edit := range edits {
			require.Equal(t, 1, strings.Count(source, edit[0]), "%s must contain %s once; adapt this test", name, edit[0])
			source = strings.Replace(source, edit[0], edit[1], 1)
		}
		replaced[today.path(name)] = temporaryFile(t, "next.go", source)
	}
	overlay, err := json.Marshal(map[string]any{"Replace": replaced})
	require.NoError(t, err)
	return temporaryFile(t, "overlay.json", string(overlay))
}
