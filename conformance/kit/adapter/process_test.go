package adapter

import (
	"bytes"
	"errors"
	"io"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker/textfile/textfiletest"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A line that is too long is not read to its end.
func TestRead_LineAboveTheLimitIsReadNoFurther(t *testing.T) {
	r, w, err := pipe(false)
	require.NoError(t, err)
	written := make(chan int, 1)
	go func() { written <- flood(w) }()

	p := &process{stdout: r, lines: linesOf(r)}
	_, err = p.read(time.Now().Add(time.Minute))
	require.NoError(t, r.Close())

	var broke *Break
	require.ErrorAs(t, err, &broke)
	assert.LessOrEqual(t, <-written, MaxLine+1<<20) // plus what the pipe and the reader buffer
}

func TestLinesOf_EncodingsAndLineEnds(t *testing.T) {
	for how, output := range textfiletest.Copies("{\"é\":1}\n\n{}\n \n") {
		lines := linesOf(strings.NewReader(output))
		for _, want := range []string{`{"é":1}`, "{}", ""} {
			line, err := lines.Next()
			assert.Equal(t, want, string(bytes.TrimSpace(line)), how)
			assert.Equal(t, want == "", errors.Is(err, io.EOF), how)
		}
	}
	for _, want := range []string{"{\"a\":{}\r}", "{\"}\":\r1\r}", `{"{":"\"{","\\":1}`} {
		line, err := linesOf(strings.NewReader(want + "\r{}\n")).Next()
		require.NoError(t, err)
		assert.Equal(t, want, string(line), "only a CR outside the object ends the line")
	}
}

// Reading this line takes milliseconds, but hours if each CR causes a scan from the beginning.
func TestLinesOf_ManyCarriageReturns(t *testing.T) {
	want := `{"a":[` + strings.Repeat("{}\r,", 1<<20) + "{}]}"
	read := make(chan []byte, 1)
	go func() {
		line, _ := linesOf(strings.NewReader(want + "\r")).Next()
		read <- line
	}()
	select {
	case line := <-read:
		assert.Zero(t, bytes.Compare([]byte(want), line), "the line is whole")
	case <-time.After(30 * time.Second):
		t.Fatal("the line is still being read")
	}
}

// flood writes up to four times the limit without a newline, and returns how much was
// read.
func flood(w *os.File) (written int) {
	block := bytes.Repeat([]byte("x"), 64<<10)
	for written < 4*MaxLine {
		n, err := w.Write(block)
		written += n
		if err != nil {
			return written
		}
	}
	return written
}
