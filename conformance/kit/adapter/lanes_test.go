package adapter_test

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// changedExample returns the command of the example for pub-sub, in which some texts are replaced.
func changedExample(t *testing.T, oldAndNew ...string) adapter.Command {
	t.Helper()
	folder, all := t.TempDir(), ""
	for _, name := range []string{"adapter.py", "broker.py"} {
		code, err := os.ReadFile("../../adapters/pubsub/" + name)
		require.NoError(t, err)
		all += string(code)
		changed := strings.NewReplacer(oldAndNew...).Replace(string(code))
		require.NoError(t, os.WriteFile(filepath.Join(folder, name), []byte(changed), 0o600))
	}
	require.Contains(t, all, oldAndNew[0])
	return adapter.Command{Args: []string{surface.Python, "-B", filepath.Join(folder, "adapter.py")}}
}

func started(t *testing.T, c adapter.Command) *adapter.Adapter {
	t.Helper()
	a, err := adapter.Start(t.Context(), c, ample)
	require.NoError(t, err)
	return a
}

// Each fault passes the earlier checks. Only the check that finds it has short limits, so a busy machine does no harm.
func TestLanes_TellsTheAdapterFromTheBroker(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	const submit = "self._pool.submit(self._turn, topic, subscription)"
	const waits = submit + ".result()"
	for _, tc := range []struct {
		old, wrong      string
		instead         string // of submit, so that the result does not depend on timing
		check           int
		fault           string
		hangs, inBroker bool
	}{
		{old: `"calls_of", "gate"`, wrong: `"calls_of"`, fault: "gate returned KeyError"},
		{old: "self.opened.add(gate)", wrong: "pass", fault: "a gate blocks although it is open", hangs: true},
		{old: `options == {"dispatcher": "lanes"}`, wrong: "False", check: 1, fault: "drain returned 1 instead of 0"},
		{old: "(topic, name, handle)", wrong: "(topic, handle)", check: 1, fault: "subscribe returned TypeError"},
		{old: submit, wrong: "pass", check: 1, fault: "the handler was never called", inBroker: true},
		{old: "< count:", wrong: "< 0:", instead: "pass", check: 1, fault: "reached returned before"},
		{old: "self.call(*step)", wrong: "pass", instead: waits, check: 1, fault: "did not see its arrival"},
		{old: "self.ended or gate in self.opened", wrong: "True", instead: waits, check: 2, fault: "passed a closed"},
		{old: submit, wrong: waits, check: 2, fault: "stuck handler", hangs: true, inBroker: true},
		{old: "self.ended = True", wrong: "pass", check: 3, fault: "a handler still waits at its gate", hangs: true},
		{old: "            self.broker.drain()\n", check: 4, fault: "it came only after another drain"},
		{old: "if succeeded and", wrong: "if", check: 4, fault: "it did not even come", hangs: true, inBroker: true},
	} {
		t.Run(tc.fault, func(t *testing.T) {
			t.Parallel()
			changes := []string{tc.old, tc.wrong, submit, cmp.Or(tc.instead, submit)}
			patient := started(t, changedExample(t, changes...))
			for earlier := range tc.check {
				fault, _ := patient.CheckLanes(t.Context(), earlier)
				assert.Empty(t, fault, earlier)
			}
			require.NoError(t, patient.Close(t.Context()))

			hasty := started(t, changedExample(t, append(changes, "WAIT = 8", "WAIT = 0.2")...))
			defer func() { _ = hasty.Close(t.Context()) }()
			if tc.hangs {
				hasty.SetTimeout(200 * time.Millisecond)
			}
			fault, inBroker := hasty.CheckLanes(t.Context(), tc.check)
			assert.Contains(t, fault, tc.fault)
			assert.Equal(t, tc.inBroker, inBroker)
		})
	}
}

func TestExamine_StopsAtTheFirstFaultWithThreads(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	command := changedExample(t, "self._pool.submit(self._turn, topic, subscription)", "pass", "WAIT = 8", "WAIT = 0")
	var found []adapter.Finding
	for _, f := range adapter.Examine(t.Context(), command, ample, profile.Selection{profile.Core}) {
		if f.Fault != "" {
			found = append(found, f)
		}
	}
	require.Len(t, found, 1)
	assert.Equal(t, "the broker's threads deliver", found[0].About)
	assert.True(t, found[0].InBroker)
}
