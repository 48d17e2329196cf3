// Package adaptertest has adapters that make mistakes, for tests. Each is the
// executable of the test, started again as a stub. Call [Main] from TestMain.
package adaptertest

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"go.uber.org/goleak"
)

// stubFlag precedes the name of a stub in the arguments of the executable.
const stubFlag = "--stub"

// Main runs the tests and then looks for goroutines that they left, or it runs a stub.
func Main(m *testing.M) {
	if len(os.Args) != 3 || os.Args[1] != stubFlag {
		_ = os.Setenv("GORACE", "atexit_sleep_ms=0") // otherwise a stub with the race detector waits a second at its end
		goleak.VerifyTestMain(m)
		return
	}
	name := os.Args[2]
	stub, ok := stubs[name]
	if !ok {
		fmt.Fprintf(os.Stderr, "no stub %q\n", name)
		os.Exit(2)
	}
	serve(stub)
	os.Exit(0)
}

// Command returns the command that starts a stub.
func Command(name string) adapter.Command {
	executable, err := os.Executable()
	if err != nil {
		panic(err)
	}
	return adapter.Command{Args: []string{executable, stubFlag, name}}
}

// Line returns the same command as a line for sh or cmd.
func Line(name string) string { return `"` + Command(name).Args[0] + `" ` + stubFlag + " " + name }

// A stub answers the hello and each request with any number of lines.
type stub struct {
	atStart    func()
	hello      string
	afterHello func()
	answer     func(request) string
	atEnd      func()
}

// A request is a line of the kit.
type request struct {
	ID      int64               `json:"id"`
	Hello   json.RawMessage     `json:"hello"`
	System  string              `json:"system"`
	New     json.RawMessage     `json:"new"`
	Threads [][]json.RawMessage `json:"threads"`
	Record  bool                `json:"record"`
	Before  []json.RawMessage   `json:"before"`
	count   int                 // number of the request, from 1
}

func serve(s stub) {
	if s.atStart != nil {
		s.atStart()
	}
	lines := bufio.NewReader(os.Stdin)
	for count := 0; ; count++ {
		line, err := lines.ReadBytes('\n')
		if err != nil {
			break
		}
		r := request{count: count}
		if err := json.Unmarshal(line, &r); err != nil {
			panic(err)
		}
		if r.Hello != nil {
			fmt.Print(s.hello)
			if s.afterHello != nil {
				s.afterHello()
			}
			continue
		}
		fmt.Print(s.answer(r))
	}
	if s.atEnd != nil {
		s.atEnd()
	}
}
