package main

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/wire"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// ask returns the answers to these lines.
func ask(t *testing.T, lines ...string) []map[string]any {
	t.Helper()
	var out bytes.Buffer
	require.NoError(t, serve(strings.NewReader(strings.Join(lines, "\n")+"\n"), &out, plain.answer))
	var answers []map[string]any
	for line := range strings.Lines(out.String()) {
		v, err := wire.Decode([]byte(line))
		require.NoError(t, err)
		answers = append(answers, v.(map[string]any))
	}
	return answers
}

func TestAddPrefetch(t *testing.T) {
	for given, want := range map[string]string{
		`["serve","s","t","g",[]]`:                `["serve","s","t","g",[],{"prefetch":1024}]`,
		`["serve","s","t","g",[],{"workers":2}]`:  `["serve","s","t","g",[],{"prefetch":1024,"workers":2}]`,
		`["serve","s","t","g",[],{"prefetch":0}]`: `["serve","s","t","g",[],{"prefetch":0}]`,
		`{"do":[["serve","s","t","g",[]]]}`:       `{"do":[["serve","s","t","g",[],{"prefetch":1024}]]}`,
		`["consume","l","t","g",[]]`:              `["consume","l","t","g",[]]`,
		`["serve","is","a","list","too"]`:         `["serve","is","a","list","too"]`,
	} {
		value, err := wire.Decode([]byte(given))
		require.NoError(t, err)
		got, err := wire.Encode(addPrefetch(value))
		require.NoError(t, err)
		assert.JSONEq(t, want, string(got))
	}
}

func TestServe_Cases(t *testing.T) {
	answers := ask(t,
		`{"id":9007199254740993,"system":"event","new":[2],"threads":[[["create","t",1],["publish","t",0,"é"],["join","t","g","m"],["poll","t","g","m",1]]]}`,
		`{"id":2,"system":"event","new":[0],"threads":[]}`,
		`{"id":3,"system":"event","new":[2,{"max_payload":1}],"threads":[[["create","t",1],["publish","t",0,"ab"]]]}`)

	assert.Equal(t, map[string]any{"id": int64(9007199254740993), "results": []any{[]any{
		map[string]any{"ok": true}, map[string]any{"ok": int64(0)}, map[string]any{"ok": []any{int64(0)}},
		map[string]any{"ok": []any{map[string]any{"topic": "t", "partition": int64(0), "offset": int64(0), "payload": "é"}}},
	}}}, answers[0])
	assert.Equal(t, "broker.ErrInvalidArgument", answers[1]["new"].(map[string]any)["error"])
	assert.Equal(t, []any{}, answers[1]["results"])
	assert.Contains(t, answers[2]["results"].([]any)[0].([]any)[1].(map[string]any)["message"], "payload")
}

// A lateLog is like a busy machine, which stops a goroutine before it logs.
type lateLog struct{ *logBook }

func (l lateLog) Handle(ctx context.Context, r slog.Record) error {
	time.Sleep(time.Second)
	return l.logBook.Handle(ctx, r)
}

// A worker may log the end of its service after a stop has returned (SV-12).
func TestServe_TheEndOfAServiceIsNotLoggedIntoTheNextCase(t *testing.T) {
	slog.SetDefault(slog.New(lateLog{logged}))
	defer slog.SetDefault(slog.New(logged))
	synctest.Test(t, func(t *testing.T) {
		ask(t, `{"id":1,"system":"event","new":[2],"threads":[[["create","t",1],["serve","s","t","g",[]],`+
			`["delete_topic","t"],["until",["running","s"],false]]]}`)
		logged.empty()
		time.Sleep(time.Minute)
		entries, _ := logged.atLeast(0)
		assert.Empty(t, entries)
	})
}

// For a call that is impossible in Go, the adapter returns an error of its own type.
func TestServe_Misuse(t *testing.T) {
	answers := ask(t, `{"id":1,"system":"event","new":[2],"threads":[[["no_such"],["create","t"],["create",null,1],`+
		`["create","t",18446744073709551616],["create",{"hex":"ff"},1]]]}`,
		`{"id":2,"system":"event","new":[2,{"no_such":4}],"threads":[]}`,
		`{"id":3,"system":"event","new":[],"threads":[]}`)
	results := answers[0]["results"].([]any)[0].([]any)
	for _, r := range results[:4] {
		assert.Equal(t, "gocall.Misuse", r.(map[string]any)["error"])
	}
	assert.Equal(t, "broker.ErrInvalidArgument", results[4].(map[string]any)["error"])
	for _, answer := range answers[1:] {
		assert.Equal(t, "gocall.Misuse", answer["new"].(map[string]any)["error"])
	}
}

func TestServe_RecordedThreadsRunAtOnce(t *testing.T) {
	answers := ask(t, `{"id":1,"system":"event","new":[2],"record":true,"before":[["create","t",1]],"threads":[[["create","u",1]],[["create","u",1]]]}`)
	made := 0
	results := answers[0]["results"].([]any)
	assert.Equal(t, []any{map[string]any{"ok": true}}, results[0], "a call before the threads has no times")
	assert.Contains(t, answers[0], "overlap")
	for _, thread := range results[1:] {
		result := thread.([]any)[0].(map[string]any)
		if result["ok"] == true {
			made++
		}
		at := result["at"].([]any)
		assert.LessOrEqual(t, at[0].(int64), at[1].(int64))
	}
	assert.Equal(t, 1, made)
}

func TestServe_RefusesWhatIsNoRequest(t *testing.T) {
	assert.Error(t, serve(strings.NewReader("lorem ipsum\n"), &bytes.Buffer{}, plain.answer))
	const start = `{"system":"event","new":[2],"record":true,`
	for line, want := range map[string]string{
		`{"op":"hello"}`:                        `needs "hello"`,
		`{"phase":"open"}`:                      `needs "hello"`,
		start + `"threads":[1]}`:                "list of calls",
		start + `"threads":[["create","t",1]]}`: "list of calls",
		start + `"threads":[[[]]]}`:             "list of calls",
		start + `"threads":[[[1]]]}`:            "list of calls",
		start + `"threads":[],"before":1}`:      "list of calls",
	} {
		assert.ErrorContains(t, serve(strings.NewReader(line+"\n"), &bytes.Buffer{}, plain.answer), want, line)
	}
}

// oks returns the results of the only thread.
func oks(answer map[string]any) (values []any) {
	for _, result := range answer["results"].([]any)[0].([]any) {
		values = append(values, result.(map[string]any)["ok"])
	}
	return values
}

// The adapter closes a broker with workers. TestMain looks for goroutines that are left.
func TestServe_ClosesTheBroker(t *testing.T) {
	answers := ask(t, `{"id":1,"system":"pubsub","new":[{"dispatcher":"lanes"}],"threads":[[["create_topic","t"],`+
		`["subscribe","t","a",[{"do":[["publish","t","y"]],"ret":false}]],["publish","t","x"]]]}`)
	assert.Equal(t, []any{true, nil, int64(0)}, oks(answers[0]))

	answers = ask(t, `{"id":1,"system":"pubsub","new":[{"dispatcher":"lanes"}],"record":true,"before":[["create_topic","t"]],`+
		`"threads":[[["subscribe","t","a",[]]],[["publish","t","x"]]]}`)
	assert.Len(t, answers[0]["results"], 3)
}

func TestFailure_NamesTheSentinel(t *testing.T) {
	for name, err := range sentinels {
		assert.Equal(t, name, failure(fmt.Errorf("topic t: %w", err))["error"])
	}
	assert.Equal(t, "*errors.errorString", failure(errRefused)["error"])
}
