package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// A child is a process that answers each line of its input with one line.
type child struct {
	cmd      *exec.Cmd
	requests io.WriteCloser
	answers  *bufio.Reader
}

// startChild starts the command with these variables, in addition to the adapter's own.
func startChild(command []string, variables ...string) (c *child, err error) {
	c = &child{cmd: exec.Command(command[0], command[1:]...)}
	c.cmd.Env, c.cmd.Stderr = append(os.Environ(), variables...), os.Stderr
	if c.requests, err = c.cmd.StdinPipe(); err != nil {
		return nil, err
	}
	answers, err := c.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	c.answers = bufio.NewReader(answers)
	return c, c.cmd.Start()
}

func (c *child) send(request object) error { return writeLine(c.requests, request) }

func (c *child) receive() (object, error) {
	answer, err := readLine(c.answers)
	if err != nil {
		return nil, fmt.Errorf("the answer of %s: %w", c.cmd, err)
	}
	return answer, nil
}

func (c *child) ask(request object) (object, error) {
	if err := c.send(request); err != nil {
		return nil, err
	}
	return c.receive()
}

func (c *child) close() error { return errors.Join(c.requests.Close(), c.cmd.Wait()) }

// helloIn asks the adapter of another language for its hello, and changes it to the hello of the surface
// whose event broker is in the home "cluster" or "file".
func (c *child) helloIn(home string, request object, moreFeatures ...any) (object, error) {
	answer, err := c.ask(request)
	hello, ok := answer["hello"].(object)
	if !ok {
		return nil, errors.Join(fmt.Errorf("%s is no hello", wire.Format(answer)), err)
	}
	features, _ := hello["features"].([]any)
	features = slices.DeleteFunc(features, func(feature any) bool { return feature == surface.CloseWarning })
	hello["features"] = append(features, moreFeatures...)
	hello["surface"], hello["systems"] = fmt.Sprint(hello["surface"], "-", home), []any{"event"}
	return answer, nil
}
