package codec

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"reflect"
	"slices"
	"time"
)

// A Reader is for example a [bufio.Reader].
type Reader interface {
	io.Reader
	io.ByteReader
}

// Decode is [Level.Read] for data that holds exactly one value.
func (l Level) Decode(data []byte, pointer any) error {
	r := bytes.NewReader(data)
	if err := l.Read(r, pointer); err != nil || r.Len() == 0 {
		return err
	}
	return errors.New("bytes after the end")
}

// Read sets the value that the pointer points to. Empty slices become nil, and fields of higher
// levels zero. Read does not trust lengths: the memory that it takes grows only with the bytes that
// it has read.
func (l Level) Read(r Reader, pointer any) error {
	d, v := decoder{level: l, r: r}, reflect.ValueOf(pointer).Elem()
	v.SetZero()
	d.decode(v)
	return d.err
}

type decoder struct {
	level  Level
	r      Reader
	buffer []byte
	err    error // the first one; afterwards all numbers are 0
}

func (d *decoder) number() (n int64) {
	if d.err == nil {
		n, d.err = binary.ReadVarint(d.r)
	}
	return n
}

// text returns bytes that are valid until the next call.
func (d *decoder) text() []byte {
	d.buffer = d.buffer[:0]
	for left := d.number(); left > 0 && d.err == nil; left -= block {
		have, more := len(d.buffer), int(min(left, block))
		d.buffer = slices.Grow(d.buffer, more)[:have+more]
		_, d.err = io.ReadFull(d.r, d.buffer[have:])
	}
	return d.buffer
}

func (d *decoder) decode(v reflect.Value) {
	switch v.Kind() {
	case reflect.Int, reflect.Int32, reflect.Int64:
		v.SetInt(d.number())
	case reflect.Uint64:
		v.SetUint(uint64(d.number()))
	case reflect.String:
		v.SetString(string(d.text()))
	case reflect.Bool:
		v.SetBool(d.number() != 0)
	case reflect.Pointer:
		if d.number() != 0 {
			v.Set(reflect.New(v.Type().Elem()))
			d.decode(v.Elem())
		}
	case reflect.Slice:
		d.decodeSlice(v)
	case reflect.Map:
		d.decodeMap(v)
	default:
		d.decodeStruct(v)
	}
}

func (d *decoder) decodeSlice(v reflect.Value) {
	if v.Type().Elem().Kind() == reflect.Uint8 {
		v.SetBytes(append([]byte(nil), d.text()...))
		return
	}
	for left := d.number(); left > 0 && d.err == nil; left-- {
		v.Grow(1)
		v.SetLen(v.Len() + 1)
		d.decode(v.Index(v.Len() - 1))
	}
}

func (d *decoder) decodeMap(v reflect.Value) {
	v.Set(reflect.MakeMap(v.Type()))
	for left := d.number(); left > 0 && d.err == nil; left-- {
		key, value := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
		d.decode(key)
		d.decode(value)
		v.SetMapIndex(key, value)
	}
}

func (d *decoder) decodeStruct(v reflect.Value) {
	if v.Type() == timeType {
		if t := time.Unix(d.number(), d.number()); !t.IsZero() {
			v.Set(reflect.ValueOf(t))
		}
		return
	}
	for i, level := range FieldLevels(v.Type()) {
		if level <= d.level {
			d.decode(v.Field(i))
		}
	}
}
