package base

import (
	"encoding/binary"
	"iter"
	"time"
)

// Attributes are the key, the headers, the time and the id of a record, or empty.
//
// The string is a frame of the C interface: { number time; string key; list of { string name;
// string value; } headers; string id; }. It ends after the headers if the record has no id.
type Attributes string

// A Header is a name with a value. A record may have several headers of the same name.
type Header struct{ Name, Value string }

const (
	word          = 8        // bytes of a number in a frame
	minAttributes = 3 * word // length of the attributes of a record without key and headers
)

// AttributesSize returns the length of the attributes with this key and these headers.
func AttributesSize(key string, headers []Header) int {
	size := minAttributes + padded(key)
	for _, h := range headers {
		size += 2*word + padded(h.Name) + padded(h.Value)
	}
	return size
}

// AppendAttributes appends attributes to dst. The unused capacity of dst must be at least [AttributesSize], and
// filled with zeros.
func AppendAttributes(dst []byte, key string, headers []Header, at time.Time) []byte {
	dst = binary.LittleEndian.AppendUint64(dst, uint64(at.UnixMilli()))
	dst = appendText(dst, key)
	dst = binary.LittleEndian.AppendUint64(dst, uint64(len(headers)))
	for _, h := range headers {
		dst = appendText(dst, h.Name)
		dst = appendText(dst, h.Value)
	}
	return dst
}

// IDSize returns the number of bytes that the id adds to the attributes.
func IDSize(id string) int {
	if id == "" {
		return 0
	}
	return word + padded(id)
}

// AppendID follows [AppendAttributes], and needs [IDSize] bytes more. It appends nothing for an empty id.
func AppendID(dst []byte, id string) []byte {
	if id == "" {
		return dst
	}
	return appendText(dst, id)
}

// padded returns the length of the text filled up to whole words.
func padded(text string) int { return (len(text) + word - 1) / word * word }

func appendText(frame []byte, text string) []byte {
	end := len(frame) + word + padded(text)
	frame = binary.LittleEndian.AppendUint64(frame, uint64(len(text)))
	return append(frame, text...)[:end] // the capacity is sufficient, and the rest is 0
}

// readText returns the text at the beginning of the frame and what follows it.
func readText(frame Attributes) (text string, rest Attributes) {
	length, rest := readNumber(frame)
	text = string(rest[:length])
	return text, rest[padded(text):]
}

func readNumber(frame Attributes) (n int64, rest Attributes) {
	return int64(binary.LittleEndian.Uint64([]byte(frame[:word]))), frame[word:]
}

// Time returns when the record was sent, or the time that the publisher has set, truncated to
// milliseconds. It returns the zero time if the record has no attributes.
func (a Attributes) Time() time.Time {
	if a == "" {
		return time.Time{}
	}
	ms, _ := readNumber(a)
	return time.UnixMilli(ms)
}

// Key returns the key of the record, or "" if it has none.
func (a Attributes) Key() string {
	if a == "" {
		return ""
	}
	key, _ := readText(a[word:])
	return key
}

// Headers returns the headers in the order in which they were given.
func (a Attributes) Headers() iter.Seq2[string, string] {
	return func(yield func(name, value string) bool) {
		if a == "" {
			return
		}
		_, rest := readText(a[word:])
		count, rest := readNumber(rest)
		for range count {
			var name, value string
			name, rest = readText(rest)
			value, rest = readText(rest)
			if !yield(name, value) {
				return
			}
		}
	}
}

// Header returns the value of the first header with this name, or "" if no header has it.
func (a Attributes) Header(name string) string {
	for n, value := range a.Headers() {
		if n == name {
			return value
		}
	}
	return ""
}

// ID returns the id of the record, or "" if it has none.
func (a Attributes) ID() string {
	rest := afterHeaders(a)
	if rest == "" {
		return ""
	}
	id, _ := readText(rest)
	return id
}

func afterHeaders(a Attributes) Attributes {
	if len(a) <= minAttributes {
		return ""
	}
	_, rest := readText(a[word:])
	headers, rest := readNumber(rest)
	for range 2 * headers {
		_, rest = readText(rest)
	}
	return rest
}

// ValidAttributes reports whether the methods of the attributes can read them.
func ValidAttributes(a Attributes) bool {
	if len(a) < minAttributes {
		return a == ""
	}
	at, rest := readNumber(a)
	if at < 0 || at/1000 > MaxSeconds || !skipText(&rest) || len(rest) < word {
		return false
	}
	headers, rest := readNumber(rest)
	for headers > 0 && skipText(&rest) && skipText(&rest) {
		headers--
	}
	if headers != 0 || rest == "" {
		return headers == 0
	}
	return len(rest) > word && skipText(&rest) && rest == ""
}

// skipText removes the text at the beginning of the frame. It returns false if the frame begins with no whole text.
func skipText(frame *Attributes) bool {
	if len(*frame) < word {
		return false
	}
	length, rest := readNumber(*frame)
	if length < 0 || length > int64(len(rest)) || padded(string(rest[:length])) > len(rest) {
		return false
	}
	_, *frame = readText(*frame)
	return true
}
