// Command adapter-go runs the Go packages of the brokers for the conformance kit. With
// --handles it is the surface go-handles, which looks up topics and consumers of the
// event broker once.
//
// With the build tag "cluster" it is adapter-cluster, which starts NATS servers and connects
// to them; if a command follows its flags, that adapter connects instead. The tag keeps NATS out of adapter-go, which `conform mutate` links hundreds of times.
package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/eventbroker/eventbroker/conformance/wire"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "adapter-go:", err)
		os.Exit(1)
	}
}

// serve writes an answer for each line of in.
func (o offer) serve(in io.Reader, out io.Writer) error {
	for lines := bufio.NewReader(in); ; {
		line, err := lines.ReadBytes('\n')
		if errors.Is(err, io.EOF) {
			return nil
		}
		request, err := wire.Decode(line)
		if err != nil {
			return err
		}
		response, err := wire.Encode(o.answer(request.(map[string]any)))
		if err != nil {
			return err
		}
		if _, err := out.Write(append(response, '\n')); err != nil {
			return err
		}
	}
}

func (o offer) answer(request map[string]any) map[string]any {
	if _, ok := request["hello"]; ok {
		return map[string]any{"hello": o.hello()}
	}
	logged.empty()
	s, err := o.construct(request["system"].(string), request["new"].([]any))
	if err != nil {
		return map[string]any{"id": request["id"], "new": failure(err), "results": []any{}}
	}
	response := map[string]any{"id": request["id"]}
	threads := request["threads"].([]any)
	if request["record"] == true {
		var first []any
		if before, ok := request["before"]; ok {
			first = inTurn(s, []any{before})
		}
		results, met := atOnce(s, threads)
		response["results"], response["overlap"] = append(first, results...), met
	} else {
		response["results"] = inTurn(s, threads)
	}
	if err := s.end(); err != nil {
		panic(err) // brokers without a file can always be closed
	}
	return response
}
