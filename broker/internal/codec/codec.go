// Package codec converts Go values to bytes and back, for a cluster and for the file of an event broker.
// Unlike with encoding/gob, equal values give equal bytes, and a value need not fit into a buffer.
//
// Numbers are varints. Strings, slices, maps and pointers begin with their number of elements.
// Structs are their fields in order, without names; all fields must be exported. The bytes do not
// contain their [Level], so the reader must know it.
package codec

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"reflect"
	"slices"
	"time"
	"unsafe"
)

// block is the number of bytes that are written or allocated at once.
const block = 64 << 10

// The first sampleSize elements of a list show how many bytes to allocate for it, up to maxExpected.
const (
	sampleSize  = 8
	maxExpected = 1 << 20
)

// Append appends the value, or the value that it points to. It leaves out fields of higher levels.
func (l Level) Append(dst []byte, value any) []byte {
	e := encoder{level: l}
	return e.appendValue(dst, value)
}

// Write writes the same bytes as [Level.Append], but fails if a field of a higher level is set,
// because its value would be lost.
func (l Level) Write(w io.Writer, value any) error {
	e := encoder{level: l, w: w}
	e.flush(e.appendValue(nil, value))
	return e.err
}

// An encoder's methods pass the bytes along, because storing them after each number would double the time.
type encoder struct {
	level Level
	w     io.Writer // nil to keep all bytes
	err   error
}

// flush writes the bytes, and returns their memory.
func (e *encoder) flush(b []byte) []byte {
	if e.err == nil {
		_, e.err = e.w.Write(b)
	}
	return b[:0]
}

func appendNumber(b []byte, n int64) []byte {
	if uint64(n) < 64 {
		return append(b, byte(n<<1))
	}
	return binary.AppendVarint(b, n)
}

func appendFlag(b []byte, set bool) []byte {
	if set {
		return append(b, 1<<1)
	}
	return append(b, 0)
}

// appendValue appends the value, or the value that it points to.
func (e *encoder) appendValue(b []byte, value any) []byte {
	v := reflect.ValueOf(value)
	if v.Kind() != reflect.Pointer {
		copied := reflect.New(v.Type())
		copied.Elem().Set(v)
		v = copied
	}
	return e.append(b, planOf(v.Type().Elem()), v.UnsafePointer())
}

// append appends the value at this address, which has the plan's type.
func (e *encoder) append(b []byte, p *plan, value unsafe.Pointer) []byte {
	if e.w != nil && len(b) >= block {
		b = e.flush(b)
	}
	for i := range p.steps {
		s := &p.steps[i]
		at := unsafe.Add(value, s.offset)
		if s.level > e.level {
			e.checkLeftOut(s, at)
			continue
		}
		if s.hasWord && *(*uintptr)(unsafe.Add(value, s.word)) == 0 { // most fields of a call are empty
			b = append(b, 0)
			continue
		}
		switch s.kind {
		case intKind:
			b = appendNumber(b, int64(*(*int)(at)))
		case int32Kind:
			b = appendNumber(b, int64(*(*int32)(at)))
		case int64Kind:
			b = appendNumber(b, *(*int64)(at))
		case boolKind:
			b = appendFlag(b, *(*bool)(at))
		case timeKind:
			b = appendNumber(b, (*time.Time)(at).Unix())
			b = appendNumber(b, int64((*time.Time)(at).Nanosecond()))
		case stringKind:
			text := *(*string)(at)
			b = append(appendNumber(b, int64(len(text))), text...)
		case bytesKind:
			data := *(*[]byte)(at)
			b = append(appendNumber(b, int64(len(data))), data...)
		case pointerKind:
			b = e.append(appendFlag(b, true), s.element, *(*unsafe.Pointer)(at))
		case sliceKind:
			slice := *(*[]byte)(at) // has the same address and length
			b = appendNumber(b, int64(len(slice)))
			start := len(b)
			for i := range uintptr(len(slice)) {
				if i == sampleSize && e.w == nil { // the small steps of append would copy a batch five times
					expected := int64(len(b)-start) / sampleSize * int64(len(slice))
					b = slices.Grow(b, int(min(expected, maxExpected)))
				}
				b = e.append(b, s.element, unsafe.Add(unsafe.Pointer(unsafe.SliceData(slice)), i*s.element.size))
			}
		case mapKind:
			b = e.appendMap(b, s, reflect.NewAt(s.typ, at).Elem())
		}
	}
	return b
}

func (e *encoder) appendMap(b []byte, s *step, v reflect.Value) []byte {
	type pair struct {
		key   []byte
		value reflect.Value
	}
	var pairs []pair
	for at := v.MapRange(); at.Next(); { // with a function as the loop's body, each encoder would be on the heap
		pairs = append(pairs, pair{e.level.Append(nil, at.Key().Interface()), at.Value()})
	}
	slices.SortFunc(pairs, func(a, b pair) int { return bytes.Compare(a.key, b.key) })
	b = appendNumber(b, int64(len(pairs)))
	copied := reflect.New(s.element.typ)
	for _, pair := range pairs {
		copied.Elem().Set(pair.value)
		b = e.append(append(b, pair.key...), s.element, copied.UnsafePointer())
	}
	return b
}

// checkLeftOut makes Write fail if a field of a higher level is set.
func (e *encoder) checkLeftOut(s *step, at unsafe.Pointer) {
	if e.w != nil && e.err == nil && !isEmpty(reflect.NewAt(s.typ, at).Elem()) {
		e.err = fmt.Errorf("level %d %w %s, which is set", e.level, ErrLevel, s.field)
	}
}

func isEmpty(v reflect.Value) bool {
	if v.Kind() == reflect.Map || v.Kind() == reflect.Slice {
		return v.Len() == 0
	}
	return v.IsZero()
}
