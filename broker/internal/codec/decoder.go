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
	return d.finish()
}

// DecodeShared is Decode, but the value's slices of bytes are parts of the data. So neither may change.
func (l Level) DecodeShared(data []byte, pointer any) error {
	d := decoder{level: l, data: data, sharesBytes: true}
	d.value(pointer)
	return d.finish()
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
	data  []byte // what to read if r is nil
	at    int    // how much of data is read; after an error, all
	err   error  // the first error; afterwards all numbers are 0

	r      Reader
	buffer []byte // for the texts of r

	borrower    *Borrower // nil if the value gets its own memory
	sharesBytes bool      // see [Level.DecodeShared]
}

func (d *decoder) value(pointer any) {
	v := reflect.ValueOf(pointer)
	v.Elem().SetZero()
	d.decode(planOf(v.Type().Elem()), v.UnsafePointer())
}

// finish returns the error of a decoder whose data must hold exactly one value.
func (d *decoder) finish() error {
	if d.at == len(d.data) {
		return d.err
	}
	return errors.New("bytes after the end")
}

func (d *decoder) fail(err error) {
	d.err = err
	d.at = len(d.data)
}

func (d *decoder) number() (n int64) {
	switch {
	case d.at < len(d.data) && d.data[d.at] < 0x80: // most numbers have one byte
		n = signed(uint64(d.data[d.at]))
		d.at++
	case d.err != nil:
	case d.r != nil:
		n, d.err = binary.ReadVarint(d.r)
	default:
		var size int
		n, size = binary.Varint(d.data[d.at:])
		if size <= 0 {
			d.fail(errors.New("a number is cut off or too large"))
			return 0
		}
		d.at += size
	}
	return n
}

// text returns this many bytes, which are valid until the next call.
func (d *decoder) text(length int64) (text []byte) {
	switch {
	case length <= 0:
	case length <= int64(len(d.data)-d.at):
		text = d.data[d.at:][:length]
		d.at += len(text)
	case d.r != nil:
		d.buffer = d.buffer[:0]
		for left := length; left > 0 && d.err == nil; left -= block {
			have := len(d.buffer)
			more := int(min(left, block))
			d.buffer = slices.Grow(d.buffer, more)[:have+more]
			_, d.err = io.ReadFull(d.r, d.buffer[have:])
		}
		return d.buffer
	default:
		d.fail(io.ErrUnexpectedEOF)
	}
	return text
}

func (d *decoder) bytes(length int64) []byte {
	if d.sharesBytes {
		return slices.Clip(d.text(length))
	}
	return append([]byte(nil), d.text(length)...)
}

// decode sets the zero value at this address, which has the plan's type.
func (d *decoder) decode(p *plan, value unsafe.Pointer) {
	hasShortcuts := len(d.data) >= 8 && d.level >= p.level
	for i := 0; i < len(p.steps); i++ {
		if hasShortcuts {
			if i, d.at = decodeSimple(p.steps, i, d.data, d.at, value, d.borrower != nil); i == len(p.steps) {
				return
			}
		}
		s := &p.steps[i]
		if s.level > d.level {
			continue
		}
		n := d.number() // every part begins with a number
		switch at := unsafe.Add(value, s.offset); s.kind {
		case intKind:
			*(*int)(at) = int(n)
		case int32Kind:
			*(*int32)(at) = int32(n)
		case int64Kind:
			*(*int64)(at) = n
		case boolKind:
			*(*bool)(at) = n != 0
		case timeKind:
			if t := time.Unix(n, d.number()); !t.IsZero() {
				*(*time.Time)(at) = t
			}
		case stringKind:
			*(*string)(at) = string(d.text(n))
		case bytesKind:
			*(*[]byte)(at) = d.bytes(n)
		case pointerKind:
			if n != 0 {
				d.decodePointer(s, (*unsafe.Pointer)(at))
			}
		case sliceKind:
			if n > 0 {
				d.decodeSlice(s, n, at)
			}
		case mapKind:
			d.decodeMap(s, n, at)
		}
	}
}

func (d *decoder) decodePointer(s *step, pointer *unsafe.Pointer) {
	if *pointer = d.borrower.lend(s, 1); *pointer == nil {
		*pointer = reflect.New(s.element.typ).UnsafePointer()
	}
	d.decode(s.element, *pointer)
}

func (d *decoder) decodeSlice(s *step, length int64, at unsafe.Pointer) {
	if first := d.borrower.lend(s, length); first != nil {
		*(*[]byte)(at) = unsafe.Slice((*byte)(first), length) // has the same address and length
		for i := range uintptr(length) {
			d.decode(s.element, unsafe.Add(first, i*s.element.size))
		}
		return
	}
	v := reflect.NewAt(s.typ, at).Elem()
	v.Grow(int(min(length, int64(len(d.data)-d.at), trustedLength)))
	for i := 0; int64(i) < length && d.err == nil; i++ {
		v.Grow(1)
		v.SetLen(i + 1)
		d.decode(s.element, unsafe.Add(v.UnsafePointer(), uintptr(i)*s.element.size))
	}
}

func (d *decoder) decodeMap(s *step, length int64, at unsafe.Pointer) {
	v := reflect.NewAt(s.typ, at).Elem()
	v.Set(reflect.MakeMap(s.typ))
	for left := length; left > 0 && d.err == nil; left-- {
		key := reflect.New(s.key.typ)
		value := reflect.New(s.element.typ)
		d.decode(s.key, key.UnsafePointer())
		d.decode(s.element, value.UnsafePointer())
		v.SetMapIndex(key.Elem(), value.Elem())
	}
}
