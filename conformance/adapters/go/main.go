// Command adapter-go runs the Go packages of the brokers for the conformance kit. With
// --handles it is the surface go-handles, which looks up topics and consumers of the
// event broker once. With --file it is the surface file, whose event broker is in a file; if a
// command follows, that adapter opens the file with at, and makes the calls.
//
// With the build tag "cluster" it is adapter-cluster, which starts NATS servers and connects
// to them; if a command follows its flags, that adapter makes the calls. The tag keeps NATS out of adapter-go.
//
// With CONFORM_PREFETCH=1, each service has prefetch, unless its case sets that option. With CONFORM_NO_SYNC=1, sends
// to a file do not wait for the disk. Both also apply to the adapter that follows. With CONFORM_SMALL_BLOCKS=1, a
// cluster has tiny blocks and two replicas, which must agree at each stored checkpoint and after each case.
package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

func main() {
	start := run
	if len(os.Args) > 1 && os.Args[1] == "--file" {
		start = func() error { return runOnFile(os.Args[2:]) }
	}
	if err := start(); err != nil {
		fmt.Fprintln(os.Stderr, "adapter-go:", err)
		os.Exit(1)
	}
}

// An object is a request, an answer, or a map in one of them.
type object = map[string]any

// serve answers the requests of the kit, and ends at the first malformed request.
func serve(in io.Reader, out io.Writer, answer func(request object) (object, error)) error {
	return answerLines(in, out, func(request object) (object, error) {
		if err := checkRequest(request); err != nil {
			return nil, err
		}
		return answer(request)
	})
}

// answerLines writes an answer for each line of in.
func answerLines(in io.Reader, out io.Writer, answer func(request object) (object, error)) error {
	for lines := bufio.NewReader(in); ; {
		request, err := readLine(lines)
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		if alwaysPrefetch {
			addPrefetch(request)
		}
		response, err := answer(request)
		if err != nil {
			return err
		}
		if err := writeLine(out, response); err != nil {
			return err
		}
	}
}

// checkRequest returns an error unless the request is a hello or a case.
func checkRequest(request object) error {
	if _, isHello := request["hello"]; isHello {
		return nil
	}
	_, hasSystem := request["system"].(string)
	_, hasNew := request["new"].([]any)
	threads, hasThreads := request["threads"].([]any)
	if !hasSystem || !hasNew || !hasThreads {
		return errors.New(`a request needs "hello", or "system", "new" and "threads"`)
	}
	if before, ok := request["before"]; ok {
		threads = append([]any{before}, threads...)
	}
	for _, thread := range threads {
		if calls, isList := thread.([]any); !isList || slices.ContainsFunc(calls, lacksOperation) {
			return errors.New(`"before" and each thread must be a list of calls, such as [["create","t",1]]`)
		}
	}
	return nil
}

func lacksOperation(call any) bool {
	list, _ := call.([]any)
	if len(list) == 0 {
		return true
	}
	_, isName := list[0].(string)
	return !isName
}

func readLine(lines *bufio.Reader) (object, error) {
	line, err := lines.ReadBytes('\n')
	if err != nil {
		return nil, err
	}
	value, err := wire.Decode(line)
	o, ok := value.(object)
	if !ok {
		return nil, errors.Join(errors.New("the line is no JSON object"), err)
	}
	return o, nil
}

func writeLine(out io.Writer, o object) error {
	line, err := wire.Encode(o)
	if err == nil {
		_, err = out.Write(append(line, '\n'))
	}
	return err
}

func (o offer) answer(request object) (object, error) {
	if _, ok := request["hello"]; ok {
		return object{"hello": o.hello()}, nil
	}
	logged.empty()
	s, err := o.construct(request["system"].(string), request["new"].([]any))
	if err != nil {
		return object{"id": request["id"], "new": failure(err), "results": []any{}}, nil
	}
	response := object{"id": request["id"]}
	threads := request["threads"].([]any)
	if request["record"] == true {
		var first []any
		if before, ok := request["before"]; ok {
			first = inTurn(s, []any{before})
		}
		results, met, err := atOnce(s, threads)
		if err != nil {
			return nil, err
		}
		response["results"], response["overlap"] = append(first, results...), met
	} else {
		response["results"] = inTurn(s, threads)
	}
	return response, s.end()
}
