package codec

import (
	"encoding/binary"
	"errors"
	"io"
	"reflect"
	"slices"
	"time"
	"unsafe"
)

// A Reader is for example a [bufio.Reader].
type Reader interface {
	io.Reader
	io.ByteReader
}

// Decode is [Level.Read] for data that holds exactly one value.
func (l Level) Decode(data []byte, pointer any) error {
	d := decoder{level: l, data: data}
	d.value(pointer)
	if d.err != nil || len(d.data) == 0 {
		return d.err
	}
	return errors.New("bytes after the end")
}

// Read sets the value that the pointer points to. Empty slices become nil, and fields of higher
// levels zero. Read does not trust lengths: the memory that it takes grows only with the bytes that
// it has read.
func (l Level) Read(r Reader, pointer any) error {
	d := decoder{level: l, r: r}
	d.value(pointer)
	return d.err
}

// trustedLength is the most elements of a list that are allocated before they are read.
const trustedLength = 1024

type decoder struct {
	level Level
	r     Reader // nil to read data
	data  []byte // what is left to read, or the buffer for r
	err   error  // the first error; afterwards all numbers are 0
}

func (d *decoder) value(pointer any) {
	v := reflect.ValueOf(pointer)
	v.Elem().SetZero()
	d.decode(planOf(v.Type().Elem()), v.UnsafePointer())
}

func (d *decoder) number() (n int64) {
	switch {
	case d.err != nil:
	case d.r != nil:
		n, d.err = binary.ReadVarint(d.r)
	default:
		var size int
		n, size = binary.Varint(d.data)
		if size <= 0 {
			d.err = errors.New("a number is cut off or too large")
			return 0
		}
		d.data = d.data[size:]
	}
	return n
}

// text returns bytes that are valid until the next call.
func (d *decoder) text() (text []byte) {
	left := max(d.number(), 0)
	switch {
	case d.r != nil:
		d.data = d.data[:0]
		for ; left > 0 && d.err == nil; left -= block {
			have := len(d.data)
			more := int(min(left, block))
			d.data = slices.Grow(d.data, more)[:have+more]
			_, d.err = io.ReadFull(d.r, d.data[have:])
		}
		return d.data
	case left > int64(len(d.data)):
		d.err = io.ErrUnexpectedEOF
	default:
		text = d.data[:left]
		d.data = d.data[left:]
	}
	return text
}

// decode sets the zero value at this address, which has the plan's type.
func (d *decoder) decode(p *plan, at unsafe.Pointer) {
	switch p.kind {
	case reflect.Int:
		*(*int)(at) = int(d.number())
	case reflect.Int32:
		*(*int32)(at) = int32(d.number())
	case reflect.Int64, reflect.Uint64:
		*(*int64)(at) = d.number()
	case reflect.String:
		*(*string)(at) = string(d.text())
	case reflect.Bool:
		*(*bool)(at) = d.number() != 0
	case reflect.Pointer:
		if d.number() != 0 {
			*(*unsafe.Pointer)(at) = reflect.New(p.element.typ).UnsafePointer()
			d.decode(p.element, *(*unsafe.Pointer)(at))
		}
	case reflect.Slice:
		d.decodeSlice(p, at)
	case reflect.Map:
		d.decodeMap(p, reflect.NewAt(p.typ, at).Elem())
	default:
		d.decodeStruct(p, at)
	}
}

func (d *decoder) decodeSlice(p *plan, at unsafe.Pointer) {
	if p.isBytes {
		*(*[]byte)(at) = append([]byte(nil), d.text()...)
		return
	}
	left := d.number()
	if left <= 0 {
		return
	}
	v := reflect.NewAt(p.typ, at).Elem()
	if d.r == nil {
		v.Grow(int(min(left, int64(len(d.data)), trustedLength)))
	}
	for ; left > 0 && d.err == nil; left-- {
		v.Grow(1)
		v.SetLen(v.Len() + 1)
		d.decode(p.element, unsafe.Add(v.UnsafePointer(), uintptr(v.Len()-1)*p.element.typ.Size()))
	}
}

func (d *decoder) decodeMap(p *plan, v reflect.Value) {
	v.Set(reflect.MakeMap(p.typ))
	for left := d.number(); left > 0 && d.err == nil; left-- {
		key := reflect.New(p.key.typ)
		value := reflect.New(p.element.typ)
		d.decode(p.key, key.UnsafePointer())
		d.decode(p.element, value.UnsafePointer())
		v.SetMapIndex(key.Elem(), value.Elem())
	}
}

func (d *decoder) decodeStruct(p *plan, at unsafe.Pointer) {
	if p.isTime {
		if t := time.Unix(d.number(), d.number()); !t.IsZero() {
			*(*time.Time)(at) = t
		}
	}
	for i := range p.fields {
		if f := &p.fields[i]; f.level <= d.level {
			d.decode(f.plan, unsafe.Add(at, f.offset))
		}
	}
}
