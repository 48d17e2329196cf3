package cases_test

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const derivedHeader = `# yaml-language-server: $schema=../../case.schema.json
# Written by: go test ./cases -update. Do not edit.
system: event
cases:`

// A constructor makes the broker of a case.
type constructor struct{ name, arguments string }

var (
	specified = constructor{"new", "[2]"}
	at        = constructor{"at", `[2, {at: ""}]`}
)

// The cases written-* notice a binding that takes a written default for a missing option. The cases pair-* notice a
// binding that loses an option on the path that another option selects.
func TestOptions_CasesFollowTheProbes(t *testing.T) {
	var sending, services caseFile
	for _, op := range sendOperations {
		sending.writtenSendDefaults(t, op, specified)
		sending.sendPairs(t, op)
		services.writtenSendDefaults(t, op, at)
		services.waitingSends(t, op)
	}
	services.writtenWorkerDefaults()
	services.workerPairs()
	for folder, f := range map[string]*caseFile{"sending": &sending, "services": &services} {
		name := "event/" + folder + "/derived-options.yaml"
		expected := derivedHeader + f.String()
		if *update {
			require.NoError(t, os.WriteFile(name, []byte(expected), 0o644))
		}
		actual, err := os.ReadFile(name)
		require.NoError(t, err)
		assert.Equal(t, expected, string(actual), "go test ./cases -update writes it anew")
	}
}

func TestOptions_EachHasAProbe(t *testing.T) {
	probed := slices.AppendSeq([]string{"payload"}, maps.Keys(sendProbes))
	for _, options := range []*surface.Options{surface.SendOptions, surface.ProducerRecord, surface.SendManyOptions} {
		assert.Subset(t, probed, namesOf(options.Fields), "add the option to sendProbes")
	}
	probed = slices.Clone(withoutWrittenDefault)
	for _, p := range workerProbes {
		probed = append(probed, p.option)
	}
	for _, op := range workerOperations {
		assert.Subset(t, probed, optionNames(op), "add the option to workerProbes")
	}
}

func namesOf(params []surface.Param) (names []string) {
	for _, p := range params {
		names = append(names, p.Name)
	}
	return names
}

func optionNames(operation string) []string {
	system, _ := surface.FindSystem("event")
	op, _ := system.FindAny(operation)
	return namesOf(op.Options)
}

// merged returns all options. A later value replaces an earlier one.
func merged(all ...object) object {
	options := object{}
	for _, more := range all {
		maps.Copy(options, more)
	}
	return options
}

// A caseFile collects the text of cases.
type caseFile struct{ strings.Builder }

// begin starts a case whose id consists of the words.
func (f *caseFile) begin(c constructor, spec, why string, words ...string) {
	id := strings.ReplaceAll(strings.Join(words, "-"), "_", "-")
	fmt.Fprintf(f, "\n  - id: %s\n    spec: [%s]\n    why: %s\n    new: %s\n    steps:\n", id, spec, why, c.arguments)
}

// step adds a call and its answer. Each %s stands for a value in the notation of cases.
func (f *caseFile) step(text string, values ...any) {
	for _, v := range values {
		text = strings.Replace(text, "%s", wire.Literal(v), 1)
	}
	fmt.Fprintf(f, "      - {call: %s}\n", text)
}

// pause gives a wrong broker time to act. No result of a correct broker depends on it. It waits three times, because
// a busy machine that holds up all threads then uses up only one wait.
func (f *caseFile) pause(milliseconds int) {
	f.step("[create, empty, 1], returns: true")
	f.step("[join, empty, g, m], returns: [0]")
	for range 3 {
		f.step("[next, empty, g, m, [], 1, %s], returns: {settled: [], records: []}", milliseconds/3)
	}
}
