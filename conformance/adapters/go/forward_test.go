package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

func decodeObject(t *testing.T, text string) object {
	value, err := wire.Decode([]byte(text))
	require.NoError(t, err)
	return value.(object)
}

// caseOf returns a request with these arguments of the constructor, and these steps.
func caseOf(t *testing.T, arguments string, steps ...string) object {
	return decodeObject(t, `{"id":1,"system":"event","new":`+arguments+`,"threads":[[`+strings.Join(steps, ",")+`]]}`)
}

// forwardToFile returns the answer to a forwarded case, whose broker belongs at the path.
func forwardToFile(ask func(object) (object, error), request object, path string) (object, error) {
	return forward(ask, request, new(processes).offer(path), path)
}

func TestWriteOrders(t *testing.T) {
	var given, want []string
	for _, step := range [][2]string{ // the second is empty if the step must stay
		{`["create_group","t","g","key"]`}, // it fails, because the topic is missing
		{`["create","t",1]`},
		{`["create_group","t","g"]`, `["create_group","t","g","partition"]`},
		{`["create_group","t","g","key"]`}, // it fails, too
		{`["create_group_at","t","g",0,""]`, `["create_group_at","t","g",0,"partition"]`},
		{`["serve","s","t","k",[],{"order":"key"}]`},
		{`["join_with","t","k","m",{}]`},
		{`["delete_group","t","k"]`},
		{`["join_with","t","k","m",{}]`, `["join_with","t","k","m",{"order":"partition"}]`},
		{
			`["start",["note","n",["consume","l","t","h",[{"do":[["create_group","t","i"]]}]]]]`,
			`["start",["note","n",["consume","l","t","h",[{"do":[["create_group","t","i","partition"]]}],{"order":"partition"}]]]`,
		},
		{
			`["create_with","t",{"groups":["g","j"]}]`,
			`["create_with","t",{"groups":["g","j"]}],["delete_group","t","j"],["create_group","t","j","partition"]`,
		},
	} {
		if step[1] == "" {
			step[1] = step[0]
		}
		given, want = append(given, step[0]), append(want, step[1])
	}
	request := caseOf(t, "[2]", given...)
	_, err := writeOrders(request)
	require.NoError(t, err)
	assert.Equal(t, caseOf(t, "[2]", want...), request)
}

func TestForward_HasTheResultsOfTheSpecifiedConstructor(t *testing.T) {
	steps := []string{
		`["create_with","t",{"groups":["g"]}]`, `["create","a.b",1]`, `["publish_many","t",[[0,"a"],[0,"b"]]]`,
		`["join","t","g","m"]`,
	}
	want, err := plain.answer(caseOf(t, "[1]", steps...))
	require.NoError(t, err)
	path := filepath.Join(t.TempDir(), "first")
	got, err := forwardToFile(func(request object) (object, error) {
		assert.Equal(t, []any{int64(0), object{"at": path, "create": false}}, request["new"])
		return plain.answer(request)
	}, caseOf(t, "[1]", steps...), path)
	require.NoError(t, err)
	assert.Equal(t, wire.Format(want), wire.Format(got))
}

func TestForward_NoticesThatCreateWithDropsAGroup(t *testing.T) {
	_, err := forwardToFile(func(request object) (object, error) {
		delete(request["threads"].([]any)[0].([]any)[0].([]any)[2].(object), "groups")
		return plain.answer(request)
	}, caseOf(t, "[1]", `["create_with","t",{"groups":["g"]}]`), filepath.Join(t.TempDir(), "first"))
	assert.ErrorContains(t, err, "replacing a group of create_with")
}

func TestForward_LetsTheBindingRefuseWhatTheHomeRefuses(t *testing.T) {
	folder := t.TempDir()
	path := filepath.Join(folder, "first")
	refusal := object{"new": object{"error": "ValueError"}}
	answer, err := forwardToFile(func(request object) (object, error) {
		assert.Equal(t, []any{int64(0)}, request["new"])
		return refusal, nil
	}, caseOf(t, "[0]"), path)
	require.NoError(t, err)
	assert.Equal(t, refusal, answer)

	_, err = forwardToFile(func(object) (object, error) { return object{}, nil }, caseOf(t, "[0]"), path)
	require.ErrorContains(t, err, "the binding accepts")
	files, err := os.ReadDir(folder)
	require.NoError(t, err)
	assert.Empty(t, files)
}
