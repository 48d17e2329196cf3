// Package codectest compares the layout of types with the layout that was recorded for each level of the
// cluster and of the file.
package codectest

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// Record is the folder for new samples, or "". The folder must exist. The backup needs NATS_SERVER and
// EVENTBROKER_REPLICA:
//
//	samples=$PWD/ci/suites/released/testdata
//	go test ./broker/{cluster,event/internal/machine,message} -run Released -record "$samples/level-LEVEL/cluster"
//	go test ./broker/admin/transfer -run RecordSample -record "$samples/level-LEVEL/cluster"
//	go test ./broker/{event/internal/machine,file} -run FileFormat -record "$samples/file-LEVEL"
var Record = flag.String("record", "", "write new samples into this folder")

// Samples returns the paths of the file with this name in all samples of the cluster.
func Samples(t *testing.T, name string) []string { return find(t, "*/cluster/"+name) }

// FileSamples is [Samples] for all levels of the file of an event broker.
func FileSamples(t *testing.T, name string) []string { return find(t, "file-*/"+name) }

// maxDepth is how far the folder of a test may be below the root of the module.
const maxDepth = 4

func find(t *testing.T, pattern string) []string {
	for depth := range maxDepth + 1 {
		paths, err := filepath.Glob(strings.Repeat("../", depth) + "ci/suites/released/testdata/" + pattern)
		require.NoError(t, err)
		if len(paths) > 0 {
			return paths
		}
	}
	require.FailNow(t, "no sample matches "+pattern)
	return nil
}

// Operations returns the operations in a sample of a layout.
func Operations(t *testing.T, path string) []string {
	_, list, found := strings.Cut(ReadText(t, path), "\noperations:\n")
	require.True(t, found, "%s has no operations", path)
	list, _, _ = strings.Cut(list, "\n\n")
	return strings.Fields(list)
}

// ReadText returns the content of a sample that is text.
func ReadText(t *testing.T, path string) string {
	data, err := os.ReadFile(path)
	require.NoError(t, err)
	return strings.ReplaceAll(string(data), "\r\n", "\n") // Git converts line ends on Windows
}

// WriteSample writes a file into the folder [Record]. It never replaces a file.
func WriteSample(t *testing.T, name string, data []byte) {
	file, err := os.OpenFile(filepath.Join(*Record, name), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	require.NoError(t, err)
	_, err = file.Write(data)
	require.NoError(t, err)
	require.NoError(t, file.Close())
}

// Pin fails unless each part is, at the level of each release, as that release recorded it. A part is
// a struct or a map for its layout, [codec.Operations] or a function that lists those of a level, or a constant.
// Parts may be added.
func Pin(t *testing.T, name string, parts map[string]any) { pin(t, Samples, name, parts) }

// PinFile is [Pin] for the levels in [FileSamples].
func PinFile(t *testing.T, name string, parts map[string]any) { pin(t, FileSamples, name, parts) }

func pin(t *testing.T, samples func(*testing.T, string) []string, name string, parts map[string]any) {
	name += "-layout.txt"
	if *Record != "" {
		WriteSample(t, name, fmt.Appendf(nil, "level %d\n%s", codec.Latest, describe(codec.Latest, parts, nil)))
	}
	for _, path := range samples(t, name) {
		head, recorded, _ := strings.Cut(ReadText(t, path), "\n")
		var level codec.Level
		_, err := fmt.Sscanf(head, "level %d", &level)
		require.NoError(t, err)
		isNew := func(part string) bool { return !strings.Contains(recorded, "\n"+part+":\n") }
		assert.Equal(t, recorded, describe(level, parts, isNew),
			"level %d has samples, so it must not change; see codec.Level", level)
	}
}

func describe(level codec.Level, parts map[string]any, skip func(part string) bool) string {
	var texts []string
	for name, part := range parts {
		if skip == nil || !skip(name) {
			texts = append(texts, "\n"+name+":\n"+strings.Join(lines(level, part), "\n")+"\n")
		}
	}
	slices.Sort(texts)
	return strings.Join(texts, "")
}

func lines(level codec.Level, part any) (all []string) {
	if namesAt, ok := part.(func(codec.Level) []string); ok {
		return slices.Sorted(slices.Values(namesAt(level)))
	}
	if operations, ok := part.(codec.Operations); ok {
		for l := codec.First; l <= level; l++ {
			all = append(all, operations[l]...)
		}
		return slices.Sorted(slices.Values(all))
	}
	if t := reflect.TypeOf(part); t.Kind() == reflect.Struct || t.Kind() == reflect.Map {
		return layout(level, "", t)
	}
	return []string{fmt.Sprint(part)}
}

// layout returns a line for each number or string in a value, in the order of the bytes.
func layout(level codec.Level, path string, t reflect.Type) (all []string) {
	kind := t.Kind()
	switch {
	case t == reflect.TypeFor[time.Time]():
		return []string{path + " time"}
	case kind == reflect.Pointer:
		return layout(level, path+"?", t.Elem())
	case kind == reflect.Slice:
		return layout(level, path+"[]", t.Elem())
	case kind == reflect.Map:
		return append(layout(level, path+"{key}", t.Key()), layout(level, path+"{}", t.Elem())...)
	case kind != reflect.Struct:
		return []string{path + " " + kind.String()}
	}
	for i, added := range codec.FieldLevels(t) {
		if added <= level {
			all = append(all, layout(level, path+"."+t.Field(i).Name, t.Field(i).Type)...)
		}
	}
	return all
}
