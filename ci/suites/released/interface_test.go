package released_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Only these two releases contradict each other. Where they do, the later one holds.
const overruledRelease, overrulingRelease = "cb97c13", "377815b"

// An api maps each public name to the facts on which a program may rely, such as a signature or a
// default. A later version may add names and facts.
type api map[string][]string

func (a api) add(name, fact string) {
	if !slices.Contains(a[name], fact) {
		a[name] = append(a[name], fact)
	}
}

// parseAPI reads lines that have a name, a tab and a fact.
func parseAPI(text string) api {
	a := api{}
	for line := range strings.Lines(text) {
		name, fact, _ := strings.Cut(strings.TrimSpace(line), "\t")
		a.add(name, fact)
	}
	return a
}

// lost returns the facts about a name that the other api lacks.
func (a api) lost(name string, other api) []string {
	return slices.DeleteFunc(slices.Clone(a[name]), func(fact string) bool { return slices.Contains(other[name], fact) })
}

// breaks returns a message for each name that is gone today or has lost a fact. It accepts a lost
// fact if the overruling release, which may be nil, lacks it too, and has the name as it is today.
func (a api) breaks(today, overruling api) map[string]string {
	messages := map[string]string{}
	for name := range a {
		lost := a.lost(name, today)
		overruled := overruling[name] != nil && len(overruling.lost(name, today)) == 0
		if today[name] == nil {
			messages[name] = "is gone"
		} else if len(lost) > 0 && !overruled {
			messages[name] = fmt.Sprintf("has changed\n  released: %s\n  today:    %s", strings.Join(lost, "; "), strings.Join(today[name], "; "))
		}
	}
	return messages
}

// comparedReleases returns the last release, or with --all every release. The api of the last release includes
// the earlier ones, because it has passed the same comparison. Listing an api takes seconds.
func comparedReleases(t *testing.T) []tree {
	releases := releaseTrees(t)
	if everyWay() {
		return releases
	}
	return releases[len(releases)-1:]
}

// comparedReleasesWith returns the compared releases that have this file or folder.
func comparedReleasesWith(t *testing.T, name string) []tree {
	releases := slices.DeleteFunc(comparedReleases(t), func(release tree) bool { return !release.has(name) })
	require.NotEmpty(t, releases)
	return releases
}

// compareAPIs compares today's api with the api of each compared release that has the folder.
func compareAPIs(t *testing.T, folder string, list func(*testing.T, tree) api) {
	releases := comparedReleasesWith(t, folder)
	apis := map[string]api{}
	for _, release := range releases {
		apis[release.name] = list(t, release)
		require.NotEmpty(t, apis[release.name], release.name)
	}
	today := list(t, todaysTree(t))
	for _, release := range releases {
		overruling := api{}
		if release.name == overruledRelease {
			for name, facts := range apis[overrulingRelease] {
				overruling[name] = facts
				overruling[strings.Replace(name, "DeadLetter", "Letter", 1)] = facts // the earlier name of this type
			}
		}
		reportBreaks(t, release, apis[release.name].breaks(today, overruling))
	}
}

func reportBreaks(t *testing.T, release tree, breaks map[string]string) {
	t.Helper()
	for _, name := range slices.Sorted(maps.Keys(breaks)) {
		t.Errorf("release %s: %s %s", release.name, name, breaks[name])
	}
}

func TestAPI_Breaks(t *testing.T) {
	released := api{"f": {"a", "b"}}
	for name, c := range map[string]struct {
		today, overruling api
		want              string // the beginning of the message
	}{
		"additions":                     {api{"f": {"c", "b", "a"}, "g": {"a"}}, nil, ""},
		"renamed":                       {api{"g": {"a", "b"}}, nil, "is gone"},
		"changed":                       {api{"f": {"a", "c"}}, nil, "has changed\n  released: b\n  today:    a; c"},
		"overruled":                     {api{"f": {"a", "c"}}, api{"f": {"a", "c"}}, ""},
		"changed after both releases":   {api{"f": {"c"}}, api{"f": {"a", "c"}}, "has changed"},
		"removed by the later release":  {api{}, api{}, "is gone"},
		"restored with other arguments": {api{"f": {"a", "c"}}, api{}, "has changed"},
	} {
		got := released.breaks(c.today, c.overruling)["f"]
		assert.True(t, strings.HasPrefix(got, c.want) && (got == "") == (c.want == ""), "%s: %q", name, got)
	}
}

// omittedInPython maps methods of EventBroker to the parameters whose defaults show as <omitted>. Up to d0a62878,
// they showed their values, which must stay the same.
var omittedInPython = map[string][]string{
	"create_group":  {"order"},
	"acreate_group": {"order"},
	"join_with":     {"max_backoff", "hand_over", "order"},
	"ajoin_with":    {"max_backoff", "hand_over", "order"},
	"consume":       {"max_attempts", "max_backoff", "jitter", "order"},
	"serve":         {"max_attempts", "max_backoff", "jitter", "order"},
	"aserve":        {"max_attempts", "max_backoff", "jitter", "order"},
}

func TestInterface_Python(t *testing.T) {
	t.Parallel()
	compareAPIs(t, "bindings/python", func(t *testing.T, tr tree) api {
		listed := listPython(t, tr, "python3", "eventbroker")
		for method, parameters := range omittedInPython {
			for _, parameter := range parameters {
				facts := listed[fmt.Sprintf("eventbroker.EventBroker.%s(%s)", method, parameter)]
				for i, fact := range facts {
					facts[i] = strings.Replace(fact, "default <omitted> ", "default ", 1)
				}
			}
		}
		return listed
	})
}

func listPython(t *testing.T, tr tree, python, module string) api {
	return parseAPI(tr.run(t, "env", "EVENTBROKER_PURE=1", python, todaysTree(t).path("ci/suites/released/python_api.py"), module))
}
