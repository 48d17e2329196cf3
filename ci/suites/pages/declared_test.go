package pages_test

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// These functions find the public calls in the sources, so they need no compiler. They rely on the formatters' layout.
// They read only the classes and files that they list, so add a new class, or a new place for functions, here.

// sources returns the text of the files that match the patterns, without Go's tests.
func sources(t *testing.T, patterns ...string) string {
	var text strings.Builder
	for _, pattern := range patterns {
		names, err := fs.Glob(os.DirFS(root(t)), pattern)
		require.NoError(t, err)
		require.NotEmpty(t, names, pattern)
		for _, name := range names {
			if !strings.HasSuffix(name, "_test.go") {
				text.WriteString(read(t, name))
			}
		}
	}
	return text.String()
}

// matches returns the first group of each match.
func matches(pattern *regexp.Regexp, text string) []string {
	var all []string
	for _, found := range pattern.FindAllStringSubmatch(text, -1) {
		all = append(all, found[1])
	}
	return all
}

// named returns Owner.name for each match of the pattern.
func named(owner, pattern, text string) []string {
	names := matches(regexp.MustCompile("(?m)"+pattern), text)
	for i, name := range names {
		names[i] = owner + "." + name
	}
	return names
}

// classBody returns the group of the pattern, in which CLASS stands for the name of the class.
func classBody(t *testing.T, pattern, class, text string) string {
	bodies := matches(regexp.MustCompile("(?ms)"+strings.ReplaceAll(pattern, "CLASS", class)), text)
	require.NotEmpty(t, bodies, "class %s is not found", class)
	return strings.Join(bodies, "\n")
}

var constructors = []string{"EventBroker(…)", "MessageBroker(…)", "PubSub()"}

func pythonCalls(t *testing.T) []string {
	const folder = "bindings/python/src/eventbroker/"
	text := sources(t, folder+"_*.py", folder+"_*/*.py", folder+"assign.py")
	calls := slices.Concat(constructors,
		named("assign", `^def ([a-z]\w*)`, read(t, folder+"assign.py")),
		named("eventbroker", `^(?:async )?def ([a-z]\w*)`, read(t, folder+"_service/run.py")))
	for owner, classes := range map[string][]string{
		"EventBroker":   {`\w*EventBroker`, "Broker", "Owner"},
		"MessageBroker": {"MessageBroker", "Broker", "Owner"},
		"PubSub":        {"PubSub", "Lifetime", "Broker"},
		"Service":       {"Service", "AsyncService", "TaskService", "BaseService"},
		"Records":       {"Records"},
		"HeldRecord":    {"HeldRecord"},
		"Batch":         {"Batch"},
		"Topic":         {"Topic"},
		"Consumer":      {"Consumer"},
		"Subscription":  {"Subscription"},
		"Assignment":    {"Assignment"},
	} {
		for _, class := range classes {
			body := classBody(t, `^class CLASS[(:][^\n]*\n((?:(?: [^\n]*)?\n)*)`, class, text)
			calls = append(calls, named(owner, `^    (?:async )?def ([a-z]\w*)`, body)...)
			calls = append(calls, named(owner, `^    ([a-z]\w*) = awaitable\(`, body)...)
		}
	}
	return calls
}

var (
	goFunction = regexp.MustCompile(`(?m)((?:^//.*\n)*)^func (?:\(\w+ \*?(\w+)\) )?([A-Z]\w*)(.*)`)
	goHidden   = regexp.MustCompile(`^// \w+ is for packages? `)
	goOpener   = regexp.MustCompile(`\*message\.Broker, (err )?error\)`)
)

func goCalls(t *testing.T) []string {
	embedded := sources(t, "broker/event/internal/base/*.go")
	calls := named("event.HeldRecord", `^func \(\w+ Attributes\) ([A-Z]\w*)`, embedded)
	for _, folder := range []string{"event", "eventbroker", "message", "pubsub", "pubsub/disk", "assign"} {
		pkg := path.Base(folder)
		for _, found := range goFunction.FindAllStringSubmatch(sources(t, "broker/"+folder+"/*.go"), -1) {
			comment, receiver, name := found[1], found[2], found[3]
			if goHidden.MatchString(comment) {
				continue
			}
			switch receiver {
			case "":
				calls = append(calls, pkg+"."+name)
			case "Broker", "Service", "HeldRecord", "Batch":
				calls = append(calls, pkg+"."+receiver+"."+name)
			case "Topic", "Consumer", "Sender":
				calls = append(calls, receiver+"."+name)
			}
		}
	}
	// The other functions of this package are parts of At, or do the work of the commands.
	for _, found := range goFunction.FindAllStringSubmatch(sources(t, "broker/cluster/natscluster/*.go"), -1) {
		if found[2] == "" && goOpener.MatchString(found[4]) {
			calls = append(calls, "natscluster."+found[3])
		}
	}
	return calls
}

func cppCalls(t *testing.T) []string {
	const folder = "bindings/cpp/include/eventbroker/"
	const method = `^    (?:[\w\[][^(=\n]* [&*]?)?([a-z]\w*)\(`
	text := sources(t, folder+"*.hpp")
	calls := slices.Concat(constructors,
		named("assign", `^\[\[nodiscard\]\] inline \S+ (\w+)\(`, read(t, folder+"assign.hpp")),
		named("eventbroker", `^\S.* (run|deliveries)\(`, text))
	for owner, classes := range map[string][]string{
		"Broker":        {"EventBroker", "Owner", "Handle"},
		"MessageBroker": {"MessageBroker", "Owner", "Handle"},
		"PubSub":        {"PubSub"},
		"Service":       {"Service"},
		"Records":       {"Records"},
		"HeldRecord":    {"HeldRecord"},
		"Batch":         {"Batch"},
		"Topic":         {"Topic"},
		"Consumer":      {"Consumer"},
		"Sender":        {"Sender"},
		"Subscription":  {"Subscription"},
		"Assignment":    {"Assignment"},
	} {
		for _, class := range classes {
			public := classBody(t, `^(?:class|struct) CLASS [:{](.*?)^(?:  private:|  protected:|};)`, class, text)
			calls = append(calls, named(owner, method, public)...)
		}
	}
	return calls
}

func javaCalls(t *testing.T) []string {
	const folder = "bindings/java/src/main/java/io/github/eventbroker/"
	const method = `public [^(=\n]* ([a-z]\w*)\(`
	calls := slices.Clone(constructors)
	for _, class := range []string{
		"EventBroker", "MessageBroker", "PubSub", "Assign",
		"Service", "Records", "HeldRecord", "Batch", "Topic", "Consumer",
	} {
		calls = append(calls, named(class, `^    `+method, read(t, folder+class+".java"))...)
	}
	for _, record := range []string{"Subscription", "Assignment"} {
		body := classBody(t, `^    public record CLASS\((.*?)^    }`, record, read(t, folder+"Assign.java"))
		calls = append(calls, named(record, `^        `+method, body)...)
	}
	return calls
}

func cCalls(t *testing.T) []string {
	return matches(regexp.MustCompile(`(?m)^\w[\w ]* \*?(eb_\w+)\(`), read(t, "cabi/eventbroker.h"))
}
