package service

import (
	"strconv"
	"strings"
	"unicode/utf8"
)

// A Reason has the parts of the reason for an exception, an error or a panic (SV-02). The texts may have any bytes.
type Reason struct {
	Text  string
	Cause string // the text of the root of its chain, or ""

	// The innermost place in the user's code. File is a name or a path, and "" if no place is known.
	File     string
	Line     int    // below 1 if it is unknown
	Function string // may be ""
}

const (
	causedBy    = "; caused by "
	longestName = 64 // bytes of a file's or a function's name
)

// Format returns the reason in at most limit bytes, which must be 256 or more, for example
// "RuntimeError: billing failed; caused by KeyError: 'price'; at worker.py:12 in bill".
func (r Reason) Format(limit int) string {
	place := r.place()
	room := limit - len(place)
	text := cut(prefix(r.Text, limit), room)
	cause := prefix(r.Cause, limit)
	if strings.Contains(text, cause) { // after the cut, because a wrapper usually has its cause at the end
		return text + place
	}
	room -= len(causedBy)
	cause = cut(cause, max(room/2, room-len(text)))
	return cut(text, room-len(cause)) + causedBy + cause + place
}

func (r Reason) place() string {
	name := r.File[strings.LastIndexAny(r.File, `/\`)+1:]
	if name == "" {
		return ""
	}
	place := "; at " + cut(name, longestName)
	if r.Line > 0 {
		place += ":" + strconv.Itoa(r.Line)
	}
	if r.Function != "" {
		place += " in " + cut(r.Function, longestName)
	}
	return place
}

// cut returns at most size bytes of the text, and ends it with dots if it was longer.
func cut(text string, size int) string {
	if len(text) <= size {
		return text
	}
	return prefix(text, size-len("...")) + "..."
}

// prefix returns at most size bytes of the text, without splitting a character.
func prefix(text string, size int) string {
	if len(text) <= size {
		return text
	}
	for end := size; end > size-utf8.UTFMax; end-- {
		if utf8.RuneStart(text[end]) {
			return text[:end]
		}
	}
	return text[:size]
}
