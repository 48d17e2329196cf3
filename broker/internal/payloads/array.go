package payloads

import (
	"bufio"
	"bytes"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/eventbroker/eventbroker/broker/textfile"
)

// readArray reads an input that is one array. It holds only one item, because the array may be one huge line.
func (o Options) readArray(source io.Reader, use func(string, Position) error) (Position, error) {
	a := &arrayText{Options: o, source: textfile.Decode(source, o.Encoding)}
	a.decoder = newDecoder(a)
	at := Position{IsItem: true}
	if _, err := a.decoder.ReadToken(); err != nil {
		return Position{Number: 1}, a.explain("")
	}
	var item jsontext.Value
	for read := "["; a.decoder.PeekKind() != ']'; read = `[""` {
		at.Number++
		value, err := a.decoder.ReadValue()
		if err != nil {
			return at, a.explain(read)
		}
		if at.Number < o.From {
			continue
		}
		item = append(item[:0], value...) // the decoder owns the value
		if err := item.Compact(); err != nil {
			return at, err
		}
		if len(item) > o.MaxPayload {
			return at, LengthError(o.MaxPayload)
		}
		if err := use(string(item), at); err != nil {
			return at, err
		}
	}
	err := a.checkEnd()
	if err != nil {
		at.Number++
	}
	return at, err
}

// An arrayText is the source of the decoder for an array. It counts the lines, and limits the size of an item.
type arrayText struct {
	Options
	source  io.Reader
	decoder *jsontext.Decoder

	passed   int64 // bytes
	lineEnds int   // in those bytes
	last     byte
	err      error
}

// Read changes each CR into LF, and the LF of CR LF into a space. A valid string has neither.
func (a *arrayText) Read(p []byte) (n int, _ error) {
	if a.decoder.StackDepth() > 0 && a.passed-a.decoder.InputOffset() > int64(a.maxIndented()) {
		a.err = LengthError(a.MaxPayload)
		return 0, a.err
	}
	n, a.err = a.source.Read(p)
	for i, b := range p[:n] {
		switch {
		case b == '\n' && a.last == '\r':
			p[i] = ' '
		case b == '\n' || b == '\r':
			p[i] = '\n'
			a.lineEnds++
		}
		a.last = b
	}
	a.passed += int64(n)
	return n, a.err
}

// line returns the number of the line in which the decoder's last token or value has ended.
func (a *arrayText) line() int {
	return 1 + a.lineEnds - bytes.Count(a.decoder.UnreadBuffer(), []byte("\n"))
}

// explain returns the cause of the decoder's failure. read is a short text that stands for what the decoder has read.
func (a *arrayText) explain(read string) error {
	if a.err != nil && !errors.Is(a.err, io.EOF) {
		return a.err
	}
	line := a.line()
	more, _ := io.ReadAll(io.LimitReader(a, 16)) // the buffer may end inside a word such as Infinity
	m := FindMistake(read + strings.TrimRight(string(a.decoder.UnreadBuffer())+string(more), blanks))
	return fmt.Errorf("the array is not valid JSON: in line %d, %s\n%s", line+m.Line-1, m.Cause, plainAdvice)
}

// checkEnd reads the closing bracket, and fails if more than blanks follow.
func (a *arrayText) checkEnd() error {
	if _, err := a.decoder.ReadToken(); err != nil {
		return a.explain(`[""`)
	}
	line := a.line()
	rest := bufio.NewReader(io.MultiReader(bytes.NewReader(a.decoder.UnreadBuffer()), a))
	for {
		switch b, err := rest.ReadByte(); {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return err
		case strings.IndexByte(blanks+ctrlZ, b) < 0:
			return fmt.Errorf("the array ends in line %d, but more text follows\n"+
				"Convert several arrays with jq -c '.[]' to send their items, or with jq -c . to keep them whole",
				line)
		}
	}
}
