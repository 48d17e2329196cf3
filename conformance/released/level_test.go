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

const levelFile = "broker/internal/codec/level.go"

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

// nextLevel returns a file for go build -overlay that raises the level as a later version would.
// The level has a new operation, and new fields in front of requests, calls, results and the state.
// New clients and the replica set some of them, and new clients send only with the new operation. The
// level also corrects the operation publish, which now numbers its payloads; a file keeps the count.
func nextLevel(t *testing.T) string {
	today := todaysTree(t)
	level := levelOf(t, today)
	field := fmt.Sprintf("\nProbe string `level:\"%d\"`", level+1)
	replaced := map[string]string{}
	for name, edits := range map[string][][2]string{
		levelFile: {{fmt.Sprint("Latest Level = ", level), fmt.Sprint("Latest Level = ", level+1)}},
		"broker/cluster/protocol.go": {
			{"type request struct {", "type request struct {" + field},
			{"type answer struct {", "type answer struct {" + field},
			{"type hello struct {", "type hello struct {" + field},
			{"type condition struct {", "type condition struct {" + field},
		},
		"broker/internal/remote/remote.go": {{"type Result struct {", "type Result struct {" + field}},
		"broker/message/remote.go": {
			{"type call struct {", "type call struct {" + field},
			{"type polled struct {", "type polled struct {" + field},
		},
		"broker/cluster/state.go": {
			{"type metadata struct {", "type metadata struct {" + field},
			{"s.Opened++", fmt.Sprintf("s.Opened++\nif level > %d { s.Probe += \"opened\" }", level)},
		},
		"broker/event/cluster_client.go": {
			{"Op, Topic, Group, Member, Payload string", "Op string" + field + "\nTopic, Group, Member, Payload string"}, // see IsQuery
			{"type sent struct {", "type sent struct {" + field},
			{`c.Op = "start_send"`, `c.Op, c.Probe = "probe", "start_send"`},
		},
		"broker/event/cluster_machine.go": {
			{"codec.Operations{", fmt.Sprintf(`codec.Operations{%d: {"probe"},`, level+1)},
			{`case "create":`, "case \"probe\":\nc.Op = c.Probe\nreturn m.apply(c)\ncase \"create\":"},
			{"sent{Position: position}", `sent{Probe: "sent", Position: position}`},
			{"type machine struct {", "type machine struct {\nprobe string"},
			{`case "publish":`, fmt.Sprintf("case \"publish\":\nif m.has(%d) { m.probe += \"#\"; c.Payload += m.probe }", level+1)},
		},
		"broker/event/file_image.go": {
			{"type fileImage struct {", "type fileImage struct {" + field},
			{"fileImage{m.Snapshot()", "fileImage{m.probe, m.Snapshot()"},
			{"m.Restore(saved.Image)", "m.Restore(saved.Image)\nm.probe = saved.Probe"},
		},
		"broker/event/file_letter.go": {
			{"type letterItem struct {", "type letterItem struct {" + field},
			{"letterItem{letter, ", `letterItem{"letter", letter, `},
		},
		"broker/file/checkpoint.go": {{"type checkpoint struct {", "type checkpoint struct {" + field}},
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
