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

// Append appends the value, or the value that it points to. It leaves out fields of higher levels.
func (l Level) Append(dst []byte, value any) []byte {
	e := encoder{level: l, bytes: dst}
	e.value(value)
	return e.bytes
}

// Write writes the same bytes as [Level.Append], but fails if a field of a higher level is set,
// because its value would be lost.
func (l Level) Write(w io.Writer, value any) error {
	e := encoder{level: l, w: w}
	e.value(value)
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

// value encodes the value, or the value that it points to.
func (e *encoder) value(value any) {
	v := reflect.ValueOf(value)
	if v.Kind() != reflect.Pointer {
		copied := reflect.New(v.Type())
		copied.Elem().Set(v)
		v = copied
	}
	e.encode(planOf(v.Type().Elem()), v.UnsafePointer())
}

func (e *encoder) flag(set bool) bool {
	if set {
		e.number(1)
	} else {
		e.number(0)
	}
	return set
}

// encode encodes the value at this address, which has the plan's type.
func (e *encoder) encode(p *plan, at unsafe.Pointer) {
	switch p.kind {
	case reflect.Int:
		e.number(int64(*(*int)(at)))
	case reflect.Int32:
		e.number(int64(*(*int32)(at)))
	case reflect.Int64, reflect.Uint64:
		e.number(*(*int64)(at))
	case reflect.String:
		e.number(int64(len(*(*string)(at))))
		e.bytes = append(e.bytes, *(*string)(at)...)
	case reflect.Bool:
		e.flag(*(*bool)(at))
	case reflect.Pointer:
		if target := *(*unsafe.Pointer)(at); e.flag(target != nil) {
			e.encode(p.element, target)
		}
	case reflect.Slice:
		e.encodeSlice(p, *(*[]byte)(at))
	case reflect.Map:
		e.encodeMap(p, reflect.NewAt(p.typ, at).Elem())
	default:
		e.encodeStruct(p, at)
	}
}

// encodeSlice encodes a slice of any type. The caller passes it as a []byte with the same address and length.
func (e *encoder) encodeSlice(p *plan, slice []byte) {
	e.number(int64(len(slice)))
	if p.isBytes {
		e.bytes = append(e.bytes, slice...)
		return
	}
	for i := range uintptr(len(slice)) {
		e.encode(p.element, unsafe.Add(unsafe.Pointer(unsafe.SliceData(slice)), i*p.element.typ.Size()))
	}
}

func (e *encoder) encodeMap(p *plan, v reflect.Value) {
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
	copied := reflect.New(p.element.typ)
	for _, pair := range pairs {
		e.bytes = append(e.bytes, pair.key...)
		copied.Elem().Set(pair.value)
		e.encode(p.element, copied.UnsafePointer())
	}
}

func (e *encoder) encodeStruct(p *plan, at unsafe.Pointer) {
	if p.isTime {
		e.number((*time.Time)(at).Unix())
		e.number(int64((*time.Time)(at).Nanosecond()))
	}
	for i := range p.fields {
		if f := &p.fields[i]; f.level <= e.level {
			e.encode(f.plan, unsafe.Add(at, f.offset))
		} else if e.w != nil && e.err == nil && !isEmpty(reflect.NewAt(f.typ, unsafe.Add(at, f.offset)).Elem()) {
			e.err = fmt.Errorf("level %d lacks the field %s.%s, which is set", e.level, p.typ, p.typ.Field(i).Name)
		}
	}
}

func isEmpty(v reflect.Value) bool {
	if v.Kind() == reflect.Map || v.Kind() == reflect.Slice {
		return v.Len() == 0
	}
	return v.IsZero()
}
