package payloads

import (
	"bytes"
	"errors"
	"fmt"
	"io"

	"github.com/eventbroker/eventbroker/broker/textfile"
)

// A lineReader reads the shapes whose payloads begin in different lines.
type lineReader struct {
	Options
	shape shape
	lines *textfile.Lines

	number int    // of the line that next has returned last
	again  []byte // that line or its rest, if next must return it once more
}

func (r *lineReader) read(use func(string, Position) error) (at Position, _ error) {
	for {
		payload, err := r.next()
		at.Number = r.number
		if errors.Is(err, io.EOF) {
			return at, nil
		}
		switch {
		case err != nil:
		case len(bytes.TrimLeft(payload, blanks)) == 0:
			if at.Number >= r.From {
				at.Blank++
			}
			continue
		case r.shape == values && !isJSON(payload):
			payload, err = r.readValue(payload)
		case r.shape == rows && endsInsideCell(payload):
			err = skippable{tableError("this row has a line break in a cell", 0)}
		}
		if err == nil && len(payload) > r.MaxPayload {
			err = skippable{LengthError(r.MaxPayload)}
		}
		if at.Number < r.From && (err == nil || errors.As(err, new(skippable))) {
			continue
		}
		if err == nil {
			err = use(string(payload), at)
		}
		if err != nil {
			return at, err
		}
	}
}

// A skippable is the error of a payload after which reading can go on.
type skippable struct{ error }

func (s skippable) Unwrap() error { return s.error }

// next returns the next line, or io.EOF. If the source fails, the line that it has begun is lost.
func (r *lineReader) next() (line []byte, err error) {
	if line, r.again = r.again, nil; line != nil {
		return line, nil
	}
	line, err = r.lines.NextOrBlank()
	isLast := errors.Is(err, io.EOF)
	if isLast && len(line) == 0 {
		return nil, io.EOF
	}
	r.number++
	switch {
	case errors.Is(err, textfile.ErrLongLine):
		return nil, skippable{LengthError(r.MaxPayload)}
	case err != nil && !isLast:
		return nil, err
	case r.IsText || r.shape == values:
		return bytes.TrimSuffix(line, []byte(ctrlZ)), nil
	}
	return line, nil
}

// readValue returns the compacted JSON value that begins with this line. It waits for no line after the value's last.
func (r *lineReader) readValue(first []byte) ([]byte, error) {
	source := &valueLines{reader: r, start: r.number, text: append(bytes.Clone(first), '\n')}
	value, err := newDecoder(source).ReadValue()
	if err == nil {
		// json.dump writes no line end, so the next value may follow at once, as in "}{".
		_, rest, _ := bytes.Cut(source.text, value)
		rest = bytes.Trim(rest, blanks)
		if len(rest) == 0 || (rest[0] == '{' && r.number > source.start) {
			if len(rest) > 0 {
				r.again = rest
			}
			err = value.Compact()
			return value, err
		}
	}
	if source.err != nil && !errors.Is(source.err, io.EOF) {
		return nil, source.err
	}
	m := FindMistake(string(bytes.TrimRight(source.text, blanks)))
	err = fmt.Errorf("it is not valid JSON: at line %d, column %d, %s\n%s", source.start+m.Line-1, m.Column, m.Cause,
		plainAdvice)
	if r.number < r.From || r.again != nil {
		return nil, skippable{err}
	}
	return nil, err
}

// A valueLines is the source of the decoder for one value. It takes a line only when the decoder asks for more.
type valueLines struct {
	reader *lineReader
	start  int    // the number of the first line
	text   []byte // the lines so far
	passed int    // the bytes of text that the decoder has
	err    error
}

func (v *valueLines) Read(p []byte) (int, error) {
	if v.passed == len(v.text) && v.err == nil {
		v.err = v.addLine()
	}
	if v.err != nil {
		return 0, v.err
	}
	n := copy(p, v.text[v.passed:])
	v.passed += n
	return n, nil
}

func (v *valueLines) addLine() error {
	r := v.reader
	line, err := r.next()
	switch {
	case err != nil:
		return err
	case r.number == r.From && bytes.HasPrefix(line, []byte("{")): // the user skips a value that is cut off
		r.again = line
		return io.EOF
	case len(v.text)+len(line) > r.maxIndented():
		return LengthError(r.MaxPayload)
	}
	v.text = append(append(v.text, line...), '\n')
	return nil
}
