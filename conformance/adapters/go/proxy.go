//go:build cluster

package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/surface"
	"github.com/eventbroker/eventbroker/conformance/wire"
)

// proxy runs the adapter of another language, which connects to the url, and passes requests and answers
// on. It deletes the broker before each case.
func proxy(url string, command []string) error {
	child := exec.Command(command[0], command[1:]...)
	child.Env, child.Stderr = append(os.Environ(), "CONFORM_CLUSTER_URL="+url), os.Stderr
	requests, err := child.StdinPipe()
	if err != nil {
		return err
	}
	answers, err := child.StdoutPipe()
	if err != nil {
		return err
	}
	if err := child.Start(); err != nil {
		return err
	}
	return errors.Join(relay(url, requests, bufio.NewReader(answers)), requests.Close(), child.Wait())
}

func relay(url string, requests io.Writer, answers *bufio.Reader) error {
	for lines, first := bufio.NewReader(os.Stdin), true; ; first = false {
		line, err := lines.ReadBytes('\n')
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err := reset(url); err != nil {
			return err
		}
		if _, err := requests.Write(line); err != nil {
			return err
		}
		if line, err = answers.ReadBytes('\n'); err == nil && first {
			line, err = helloOnCluster(line)
		}
		if err != nil {
			return fmt.Errorf("the answer of the other adapter: %w", err)
		}
		if _, err := os.Stdout.Write(line); err != nil {
			return err
		}
	}
}

func helloOnCluster(line []byte) ([]byte, error) {
	value, err := wire.Decode(line)
	answer, _ := value.(map[string]any)
	hello, ok := answer["hello"].(map[string]any)
	if !ok {
		return nil, errors.Join(errors.New("it is no hello"), err)
	}
	features, _ := hello["features"].([]any)
	hello["features"] = slices.DeleteFunc(features, func(feature any) bool { return feature == surface.CloseWarning })
	hello["surface"], hello["systems"] = fmt.Sprint(hello["surface"], "-cluster"), []any{"event"}
	line, err = wire.Encode(answer)
	return append(line, '\n'), err
}
