// Package codec converts Go values to bytes and back, for the log and the snapshots of a cluster.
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
)

// block is the number of bytes that are written or allocated at once.
const block = 64 << 10

var timeType = reflect.TypeFor[time.Time]()

// Append appends the value, or the value that it points to. It leaves out fields of higher levels.
func (l Level) Append(dst []byte, value any) []byte {
	e := encoder{level: l, bytes: dst}
	e.encode(reflect.Indirect(reflect.ValueOf(value)))
	return e.bytes
}

// Write writes the same bytes as [Level.Append], but fails if a field of a higher level is set,
// because its value would be lost.
func (l Level) Write(w io.Writer, value any) error {
	e := encoder{level: l, w: w}
	e.encode(reflect.Indirect(reflect.ValueOf(value)))
	e.flush()
	return e.err
}

type encoder struct {
	level Level
	bytes []byte
	w     io.Writer // nil to keep all bytes
	err   error
}

func (e *encoder) flush() {
	if e.err == nil {
		_, e.err = e.w.Write(e.bytes)
	}
	e.bytes = e.bytes[:0]
}

func (e *encoder) number(n int64) {
	if e.w != nil && len(e.bytes) >= block {
		e.flush()
	}
	e.bytes = binary.AppendVarint(e.bytes, n)
}

func (e *encoder) encode(v reflect.Value) {
	switch v.Kind() {
	case reflect.Int, reflect.Int32, reflect.Int64:
		e.number(v.Int())
	case reflect.Uint64:
		e.number(int64(v.Uint()))
	case reflect.String:
		e.number(int64(v.Len()))
		e.bytes = append(e.bytes, v.String()...)
	case reflect.Bool, reflect.Pointer:
		if v.IsZero() {
			e.number(0)
		} else if e.number(1); v.Kind() == reflect.Pointer {
			e.encode(v.Elem())
		}
	case reflect.Slice:
		e.encodeSlice(v)
	case reflect.Map:
		e.encodeMap(v)
	default:
		e.encodeStruct(v)
	}
}

func (e *encoder) encodeSlice(v reflect.Value) {
	e.number(int64(v.Len()))
	if v.Type().Elem().Kind() == reflect.Uint8 {
		e.bytes = append(e.bytes, v.Bytes()...)
		return
	}
	for i := range v.Len() {
		e.encode(v.Index(i))
	}
}

func (e *encoder) encodeMap(v reflect.Value) {
	type pair struct {
		key   []byte
		value reflect.Value
	}
	var pairs []pair
	for key, value := range v.Seq2() {
		pairs = append(pairs, pair{e.level.Append(nil, key.Interface()), value})
	}
	slices.SortFunc(pairs, func(a, b pair) int { return bytes.Compare(a.key, b.key) })
	e.number(int64(len(pairs)))
	for _, p := range pairs {
		e.bytes = append(e.bytes, p.key...)
		e.encode(p.value)
	}
}

func (e *encoder) encodeStruct(v reflect.Value) {
	if v.Type() == timeType {
		t, _ := reflect.TypeAssert[time.Time](v)
		e.number(t.Unix())
		e.number(int64(t.Nanosecond()))
		return
	}
	for i, level := range FieldLevels(v.Type()) {
		if level <= e.level {
			e.encode(v.Field(i))
		} else if e.w != nil && e.err == nil && !isEmpty(v.Field(i)) {
			e.err = fmt.Errorf("level %d lacks the field %s.%s, which is set", e.level, v.Type(), v.Type().Field(i).Name)
		}
	}
}

func isEmpty(v reflect.Value) bool {
	if v.Kind() == reflect.Map || v.Kind() == reflect.Slice {
		return v.Len() == 0
	}
	return v.IsZero()
}
