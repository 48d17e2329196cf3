package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strconv"
	"strings"
)

// A child is a process of an experiment. It reads and prints lines of numbers, and ends when its input ends.
type child struct {
	cmd *exec.Cmd
	in  io.WriteCloser
	out *bufio.Reader
}

// childCommand returns the command line of a child: this program, or child.py for a name with python/ before it.
func childCommand(role, queue, path string, n int) []string {
	if name, found := strings.CutPrefix(queue, "python/"); found {
		return []string{"python3", "ci/suites/bench/experiment/child.py", role, name, path, fmt.Sprint(n)}
	}
	return []string{os.Args[0], "child", role, queue, path, fmt.Sprint(n)}
}

// start starts a child, and reads its first line into the numbers.
func start(command []string, numbers ...any) (*child, error) {
	c, err := launch(command)
	if err != nil {
		return nil, err
	}
	if err := c.read(numbers...); err != nil {
		return nil, errors.Join(err, c.stop())
	}
	return c, nil
}

func launch(command []string) (*child, error) {
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Stderr = os.Stderr
	in, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	return &child{cmd, in, bufio.NewReader(out)}, cmd.Start()
}

func (c *child) write(numbers ...any) error {
	_, err := fmt.Fprintln(c.in, numbers...)
	return err
}

func (c *child) read(numbers ...any) error {
	line, err := c.out.ReadString('\n')
	if err == nil {
		_, err = fmt.Sscan(line, numbers...)
	}
	if err != nil {
		return fmt.Errorf("read from %s: %w", c.cmd, err)
	}
	return nil
}

// stop ends the input of the child, and waits for its end.
func (c *child) stop() error {
	return errors.Join(c.in.Close(), c.cmd.Wait())
}

// parseNumbers returns all numbers of a line.
func parseNumbers(line string) (numbers []float64, _ error) {
	for field := range strings.FieldsSeq(line) {
		n, err := strconv.ParseFloat(field, 64)
		if err != nil {
			return nil, err
		}
		numbers = append(numbers, n)
	}
	return numbers, nil
}
