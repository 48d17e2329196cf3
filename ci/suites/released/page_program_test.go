package released_test

import (
	"bytes"
	"context"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"

	"github.com/eventbroker/eventbroker/ci/suites/released/sigterm"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// A pageProgram is a program on a page of a release. The fields with capitals come from its entry in
// the release's suite pages, which explains them.
type pageProgram struct {
	Starts, Wrap, Prints, Stop     string
	Skip, Elsewhere, Fails, Source string // the block is no program if one of them is set
	Output                         bool

	where, language, text, input string
}

var (
	fencedBlock = regexp.MustCompile("(?ms)^```(\\w*)\n(.*?)^```$")
	blockMarker = regexp.MustCompile(`(?m)^([ \t]*)(?://|#) BLOCK\n`)
)

// pagePrograms returns the programs in a language that the release has tested.
func pagePrograms(t *testing.T, release tree, language string) (programs []pageProgram) {
	var entries map[string][]pageProgram // page => entries
	suite := "ci/suites/pages"
	if !release.has(suite) { // b75652c and earlier releases
		suite = "conformance/pages"
	}
	files, err := fs.Glob(os.DirFS(release.root), suite+"/blocks/*.yaml")
	require.NoError(t, err)
	if len(files) == 0 { // a94940a and earlier releases have one file
		files = []string{suite + "/blocks.yaml"}
	}
	for _, file := range files {
		require.NoError(t, yaml.Unmarshal([]byte(release.read(t, file)), &entries))
	}
	require.NoError(t, fs.WalkDir(os.DirFS(release.root), ".", func(page string, _ fs.DirEntry, err error) error {
		if !strings.HasSuffix(page, ".md") {
			return err
		}
		blocks := pageBlocks(t, release, page, entries[page])
		for i, p := range blocks {
			if strings.HasSuffix(p.Skip, "/readme_test.sh runs it") { // in ci or in ci/lib
				p.Skip, p.input, p.Prints = "", "book\nyacht\n", "billed book\ngave up 1"
			}
			if p.language != language || p.Skip+p.Elsewhere+p.Fails+p.Source != "" {
				continue
			}
			if i+1 < len(blocks) && blocks[i+1].language == "text" && (blocks[i+1].Output || blocks[i+1].Starts == "") {
				p.Prints = blocks[i+1].text
			}
			if p.Wrap != "" {
				p.text = wrapBlock(release.read(t, suite+"/testdata/"+p.Wrap), p.text)
			}
			programs = append(programs, p)
		}
		return err
	}))
	return programs
}

// pageBlocks returns all blocks of a page, each with its entry if it has one.
func pageBlocks(t *testing.T, release tree, page string, entries []pageProgram) (blocks []pageProgram) {
	text := release.read(t, page)
	for _, at := range fencedBlock.FindAllStringSubmatchIndex(text, -1) {
		var block pageProgram
		if len(entries) > 0 && strings.HasPrefix(text[at[4]:at[5]], entries[0].Starts) {
			block, entries = entries[0], entries[1:]
		}
		block.where = fmt.Sprintf("%s/%s:%d", release.name, page, 1+strings.Count(text[:at[0]], "\n"))
		block.language, block.text = text[at[2]:at[3]], text[at[4]:at[5]]
		blocks = append(blocks, block)
	}
	require.Empty(t, entries, "%s of %s lacks the blocks of these entries", page, release.name)
	return blocks
}

// wrapBlock replaces the comment BLOCK with the block, and keeps the indentation.
func wrapBlock(frame, block string) string {
	return blockMarker.ReplaceAllStringFunc(frame, func(line string) string {
		indent := blockMarker.FindStringSubmatch(line)[1]
		return indent + strings.ReplaceAll(strings.TrimSuffix(block, "\n"), "\n", "\n"+indent) + "\n"
	})
}

// isSame reports whether the two differ only in their places.
func (p pageProgram) isSame(other pageProgram) bool {
	return p.text == other.text && p.input == other.input && p.Prints == other.Prints && p.Stop == other.Stop
}

// source returns the text to build. A program for a cluster gets a server and a replica of its own.
func (p pageProgram) source(t *testing.T) string {
	const pageURL = "nats://127.0.0.1:4222"
	// Also without the library, this handler can deadlock: it may interrupt Event.wait, which holds the event's lock.
	p.text = strings.ReplaceAll(p.text, "lambda *_: stop.set()", "lambda *_: threading.Thread(target=stop.set).start()")
	if strings.Contains(p.text, pageURL) {
		url := natstest.New(t, 1, natstest.Options{}).URL()
		natstest.StartReplica(t, url, "orders")
		p.text = strings.ReplaceAll(p.text, pageURL, url)
	}
	return p.text
}

// check runs the program in a new folder, because it may create files. It must print what the page
// shows after it, or in its comments.
func (p pageProgram) check(t *testing.T, c *exec.Cmd) {
	stdout, stderr := stoppingOutput{command: c, stop: p.Stop, repeats: p.language == "python"}, bytes.Buffer{}
	stdout.awaitsHandler = strings.Contains(p.text, "run(")
	c.Dir = t.TempDir()
	// Some programs open the address in this variable, which may be a broker of the user.
	c.Env = slices.DeleteFunc(c.Env, func(variable string) bool { return strings.HasPrefix(variable, "BROKER=") })
	c.Stdin, c.Stdout, c.Stderr = strings.NewReader(p.input), &stdout, &stderr
	require.NoError(t, c.Start())
	limit, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	context.AfterFunc(limit, func() { _ = c.Process.Kill() })
	require.NoError(t, c.Wait(), "%s%s", &stdout.text, &stderr)
	printed := strings.TrimSpace(stdout.text.String())
	if p.Prints != "" {
		assert.Equal(t, strings.TrimSpace(p.Prints), printed)
		return
	}
	for line := range strings.Lines(printed) {
		assert.Regexp(t, `(#|//) `+regexp.QuoteMeta(strings.TrimSpace(line)), p.text)
	}
}

// A stoppingOutput keeps what a command prints, and sends SIGTERM after the text stop.
type stoppingOutput struct {
	command *exec.Cmd
	stop    string
	// repeats sends a second SIGTERM if the program goes on. Also without the library, Python's Event.wait misses a
	// signal that comes after Python's last check for signals, and before the main thread sleeps.
	repeats bool
	// awaitsHandler is for a program that calls run. Others may use sigwait, and then never have a handler.
	awaitsHandler bool
	text          bytes.Buffer
}

func (o *stoppingOutput) Write(data []byte) (int, error) {
	o.text.Write(data)
	if o.stop == "" || !strings.Contains(o.text.String(), o.stop) {
		return len(data), nil
	}
	o.stop = ""
	if o.awaitsHandler {
		sigterm.AwaitHandler(o.command.Process.Pid)
	}
	if o.repeats {
		time.AfterFunc(30*time.Second, func() { _ = o.command.Process.Signal(syscall.SIGTERM) })
	}
	return len(data), o.command.Process.Signal(syscall.SIGTERM)
}
