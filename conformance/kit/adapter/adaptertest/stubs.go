package adaptertest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// Error is the native type for invalid_argument.
const Error = "StubError"

// Hello is the hello of most stubs. They have every system, and every feature of the reference model.
var Hello = hello("event", "message", "pubsub", "assign")

func hello(systems ...string) string {
	return fmt.Sprintf(`{"hello":{"protocol":1,"surface":"stub","systems":%s,"features":%s,`+
		`"errors":{"invalid_argument":"StubError","timed_out":"StubTimeout","full":"StubFull"},"serial":true,"mood":0.5}}`+"\n", jsonList(systems), jsonList(modelled))
}

var modelled = slices.DeleteFunc(slices.Clone(surface.Features), func(f string) bool { return slices.Contains(surface.UnmodelledFeatures, f) })

func jsonList(names []string) string { return strings.ReplaceAll(fmt.Sprintf("%q", names), " ", ",") }

// recording is a hello without "serial".
var recording = strings.Replace(Hello, `"serial":true,`, "", 1)

var received = regexp.MustCompile(`\[(\d+),("[^"]*"),\d+\]`)

// callsAs answers each item of calls_of in another form, in which $1 is the offset and $2 the payload.
func callsAs(form string) func(request) string {
	return func(r request) string { return received.ReplaceAllString(faithful(r), form) }
}

// remake answers as if each list of calls had a new broker.
func remake(r request) string { return strings.ReplaceAll(timed("[1,1]")(r), "false", "true") }

const (
	isTrue  = `{"ok":true}`
	isError = `{"error":"StubError","message":"no"}`
)

var stubs = map[string]stub{
	"faithful": {hello: Hello, answer: faithful},
	"message":  {hello: hello("message"), answer: faithful},
	"pubsub":   {hello: hello("pubsub"), answer: faithful},
	"assign":   {hello: hello("assign"), answer: faithful},

	// This has a byte order mark, the line ends of Windows, and blank lines.
	"untidy": {hello: "\uFEFF" + Hello, answer: func(r request) string { return "\r\n" + strings.ReplaceAll(faithful(r), "\n", "\r\n \r\n") }},

	// These return only a part of calls_of.
	"no-attempts": {hello: Hello, answer: callsAs("[$1,$2]")},
	"payloads":    {hello: Hello, answer: callsAs("$2")},

	// This lacks a feature.
	"no-redeliver": {hello: strings.Replace(Hello, `,"redeliver"`, "", 1), answer: faithful},

	// These have no broker.
	"true":   {hello: Hello, answer: all(isTrue)},
	"error":  {hello: Hello, answer: refuse},
	"errors": {hello: Hello, answer: all(isError)},                                                          // but its constructor succeeds
	"excuse": {hello: strings.Replace(Hello, `"errors":{`, `"errors":{"":"StubError",`, 1), answer: refuse}, // its hello has a native type for "", which means no error

	// These fail during a case.
	"dies":   {hello: Hello, answer: die},
	"ten":    {hello: Hello, answer: ten},
	"mute":   {hello: Hello, answer: func(request) string { return "" }},
	"sleeps": {hello: Hello, afterHello: hang},
	"parent": {hello: Hello, afterHello: parent},
	"orphan": {hello: Hello, answer: orphan},
	"closes": {hello: Hello, answer: func(request) string { _ = os.Stdout.Close(); hang(); return "" }},
	"half":   {hello: recording, answer: func(request) string { fmt.Print(`{"id":1,"res`); os.Exit(7); return "" }},

	// These write wrong lines.
	"flood":      {hello: Hello, answer: flood},
	"long":       {hello: Hello, answer: func(r request) string { return all(`{"ok":"` + strings.Repeat("x", 5<<20) + `"}`)(r) }},
	"endless":    {hello: Hello, answer: endless},
	"garbage":    {hello: Hello, answer: func(request) string { return "lorem ipsum\n" }},
	"stray":      {hello: Hello, answer: func(r request) string { return "debug: " + all(isTrue)(r) }},
	"twice":      {hello: Hello, answer: func(r request) string { return all(isTrue)(r) + all(isTrue)(r) }},
	"wrong-id":   {hello: Hello, answer: func(r request) string { r.ID++; return all(isTrue)(r) }},
	"odd-id":     {hello: Hello, answer: func(request) string { return "{\"id\":\"\u009b\"}\n" }},
	"no-id":      {hello: Hello, answer: func(request) string { return `{"results":[[]]}` + "\n" }},
	"no-results": {hello: Hello, answer: func(r request) string { return fmt.Sprintf(`{"id":%d}`+"\n", r.ID) }},

	// These answer like the model, with one mistake.
	"float-id":  {hello: Hello, answer: func(r request) string { r.ID = int64(float64(r.ID)); return faithful(r) }},
	"latin":     {hello: Hello, answer: func(r request) string { return strings.ReplaceAll(faithful(r), "é", "Ã©") }},
	"text":      {hello: Hello, answer: func(r request) string { return strings.ReplaceAll(faithful(r), `{"hex":`, `{"bytes":`) }},
	"nothing":   {hello: Hello, answer: func(r request) string { return strings.ReplaceAll(faithful(r), `null`, `""`) }},
	"backwards": {hello: Hello, answer: backwards},
	"blurred":   {hello: Hello, answer: func(r request) string { return strings.ReplaceAll(faithful(r), "StubMisuse", Error) }},

	// These do not pass on some arguments.
	"no-rules":   {hello: Hello, answer: func(r request) string { return faithful(r.without(`,\[\{"do":.*?\}\]\]`, `,[]]`)) }},
	"no-options": {hello: Hello, answer: func(r request) string { return faithful(r.without(`,\{"(policy|filter|retain)":.*\}\]`, `]`)) }},

	// These record times.
	"records":   {hello: recording, answer: timed("[1,1]")},
	"threads":   {hello: recording, answer: concurrent(true)},
	"core":      {hello: recording, answer: onlyTheCore},
	"in-turn":   {hello: recording, answer: concurrent(false)}, // its calls do not overlap
	"careless":  {hello: recording, answer: func(r request) string { return strings.ReplaceAll(concurrent(true)(r), `"ok":true`, `"ok":false`) }},
	"untimed":   {hello: recording, answer: faithful},
	"overlaps":  {hello: recording, answer: timed("[1,5]")},
	"forgetful": {hello: recording, answer: func(r request) string { r.Before = nil; return timed("[1,1]")(r) }},
	"remade":    {hello: recording, answer: remake},

	// These have a wrong hello.
	"silent":      {},
	"hangs":       {atStart: hang},
	"prints":      {hello: "Welcome!\n"},
	"exits":       {atStart: func() { fmt.Fprintln(os.Stderr, "no library"); os.Exit(1) }},
	"protocol-2":  {hello: `{"hello":{"protocol":2,"surface":"stub"}}` + "\n"},
	"no-errors":   {hello: `{"hello":{"protocol":1,"surface":"stub","systems":["event"]}}` + "\n"},
	"misspelt":    {hello: `{"hello":{"protocol":1,"surface":"stub","systems":["events"],"errors":{"invalid_argument":"E"}}}` + "\n"},
	"bad-feature": {hello: `{"hello":{"protocol":1,"surface":"stub","systems":["event"],"features":["null_string","batch","safe_replay"],"errors":{"invalid_argument":"E"}}}` + "\n"},
	"one-error":   {hello: strings.Replace(Hello, "StubTimeout", Error, 1)},
	"own-go":      {hello: own(ownSystems, ownFeatures, "broker.ErrInvalidArgument"), answer: all(isTrue)},
	"own-systems": {hello: own([]string{"message"}, ownFeatures, "broker.ErrInvalidArgument"), answer: all(isTrue)},
	"own-feature": {hello: own(ownSystems, nil, "broker.ErrInvalidArgument"), answer: all(isTrue)},
	"own-error":   {hello: own(ownSystems, ownFeatures, "broker.ErrOther"), answer: all(isTrue)},

	// These end in a wrong way.
	"lingers":   {hello: Hello, answer: all(isTrue), atEnd: hang},
	"status-3":  {hello: Hello, answer: all(isTrue), atEnd: func() { os.Exit(3) }},
	"last-word": {hello: Hello, answer: all(isTrue), atEnd: func() { fmt.Println("bye") }},
}

// own returns a hello of the surface go, with one thing wrong.
func own(systems, features []string, invalid string) string {
	return fmt.Sprintf(`{"hello":{"protocol":1,"surface":"go","systems":%s,"features":%s,`+
		`"errors":{"invalid_argument":"%s","timed_out":"broker.ErrTimedOut","full":"broker.ErrFull","closed":"broker.ErrClosed"}}}`+"\n", jsonList(systems), jsonList(features), invalid)
}

var (
	ownGo, _    = surface.Find("go")
	ownFeatures = ownGo.AllFeatures()
	ownSystems  = ownGo.Systems
)

// all returns the same result for every call.
func all(result string) func(request) string {
	return func(r request) string {
		threads := make([]string, len(r.Threads))
		for i, calls := range r.Threads {
			threads[i] = "[" + strings.TrimSuffix(strings.Repeat(result+",", len(calls)), ",") + "]"
		}
		return fmt.Sprintf(`{"id":%d,"results":[%s]}`+"\n", r.ID, strings.Join(threads, ","))
	}
}

// refuse returns an error of the constructor.
func refuse(r request) string {
	return fmt.Sprintf(`{"id":%d,"new":%s,"results":[]}`+"\n", r.ID, isError)
}

// die ends the process at requests 2, 3 and 4, in different ways.
func die(r request) string {
	switch r.ID {
	case 2:
		fmt.Fprintln(os.Stderr, "about to die")
		segfault()
	case 3:
		os.Exit(0)
	case 4:
		os.Exit(255)
	}
	return all(isTrue)(r)
}

// ten answers ten requests and then ends.
func ten(r request) string {
	if r.count > 10 {
		os.Exit(0)
	}
	return all(isTrue)(r)
}

// without returns the request with a part of its calls replaced.
func (r request) without(pattern, by string) request {
	expression := regexp.MustCompile(pattern)
	for _, calls := range r.Threads {
		for i, call := range calls {
			calls[i] = expression.ReplaceAll(call, []byte(by))
		}
	}
	return r
}

// held has the requests that the function backwards has not answered yet.
var held []request

// backwards answers three waiting requests in the wrong order.
func backwards(r request) string {
	if r.ID < 100 || r.ID > 102 {
		return faithful(r)
	}
	held = append(held, r)
	if len(held) < 3 {
		return ""
	}
	return faithful(held[2]) + faithful(held[1]) + faithful(held[0])
}

// startChild starts a process that holds the streams of this one and does not end. It prints the id of the process.
func startChild() {
	args := Command("hangs").Args
	child := exec.Command(args[0], args[1:]...)
	child.Stdin, child.Stdout, child.Stderr = os.Stdin, os.Stdout, os.Stderr
	if err := child.Start(); err != nil {
		panic(err)
	}
	fmt.Fprintln(os.Stderr, child.Process.Pid)
}

// orphan ends, but leaves a child.
func orphan(request) string {
	startChild()
	os.Exit(9)
	return ""
}

// parent holds a file in its folder open, starts a child, and hangs.
func parent() {
	folder := os.Getenv(surface.FolderVariable)
	if err := os.Mkdir(folder, 0o700); err != nil {
		panic(err)
	}
	file, err := os.Create(filepath.Join(folder, "file"))
	if err != nil {
		panic(err)
	}
	startChild()
	hang()
	_ = file.Close()
}

func hang() { time.Sleep(time.Hour) }

func flood(r request) string {
	line := strings.Repeat("e", 1023) + "\n"
	for range 10 << 10 {
		fmt.Fprint(os.Stderr, line)
	}
	fmt.Fprintln(os.Stderr, "the end")
	return all(isTrue)(r)
}

// endless writes 300 MiB without a newline.
func endless(request) string {
	block := strings.Repeat("x", 1<<20)
	for range 300 {
		fmt.Print(block)
	}
	return ""
}
