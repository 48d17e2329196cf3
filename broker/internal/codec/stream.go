package codec

import (
	"cmp"
	"io"
	"reflect"
	"unsafe"
)

// Fields lets the caller of an [Encoder] or a [Decoder] convert some fields of a struct, for example a list that does
// not fit into memory. It maps a pointer to a field to the function that writes or reads the bytes of that field, with
// the same Encoder or Decoder. The function is not called if the level lacks the field.
type Fields map[any]func()

// walk goes through the value in the order of its bytes. It calls the functions of the fields, and convert with a plan
// for the steps between them.
func (f Fields) walk(level Level, pointer any, convert func(plan, unsafe.Pointer)) {
	v := reflect.ValueOf(pointer)
	steps := planOf(v.Type().Elem()).steps
	done := 0
	for i := 0; i < len(steps) && len(f) > 0; i = max(i+1, done) {
		call, size := f.at(unsafe.Add(v.UnsafePointer(), steps[i].offset))
		if call != nil && steps[i].level <= level {
			convert(plan{steps: steps[done:i]}, v.UnsafePointer())
			call()
			done = i + size
		}
	}
	convert(plan{steps: steps[done:]}, v.UnsafePointer())
}

// at returns the function of the field at this address and the number of its steps, or nil.
func (f Fields) at(address unsafe.Pointer) (call func(), steps int) {
	for pointer, call := range f {
		if v := reflect.ValueOf(pointer); v.UnsafePointer() == address {
			return call, len(planOf(v.Type().Elem()).steps)
		}
	}
	return nil, 0
}

// An Encoder writes one value after the other, like [Level.Write].
type Encoder struct {
	encoder encoder
	buffer  []byte
}

// NewEncoder returns an encoder. Call Flush after the last value.
func (l Level) NewEncoder(w io.Writer) *Encoder { return &Encoder{encoder: encoder{level: l, w: w}} }

// Write writes the value that the pointer points to, and returns the encoder's first error. fields may be nil.
func (e *Encoder) Write(pointer any, fields Fields) error {
	fields.walk(e.encoder.level, pointer, func(p plan, value unsafe.Pointer) {
		e.buffer = e.encoder.append(e.buffer, &p, value)
	})
	return e.encoder.err
}

// Flush writes the buffered bytes, and returns the encoder's first error.
func (e *Encoder) Flush() error {
	e.buffer = e.encoder.flush(e.buffer)
	return e.encoder.err
}

// A Decoder reads one value after the other, like [Level.Read]. It reads no byte ahead.
type Decoder struct{ decoder decoder }

// NewDecoder returns a decoder.
func (l Level) NewDecoder(r Reader) *Decoder { return &Decoder{decoder{level: l, r: r}} }

// Read sets the value that the pointer points to, and returns the decoder's first error. fields may be nil.
func (d *Decoder) Read(pointer any, fields Fields) error {
	reflect.ValueOf(pointer).Elem().SetZero()
	fields.walk(d.decoder.level, pointer, func(p plan, value unsafe.Pointer) { d.decoder.decode(&p, value) })
	return d.decoder.err
}

// CompareKeys orders numbers as the keys of a map are written: by the bytes of their varints.
func CompareKeys(a, b int64) int {
	x := uint64(a<<1 ^ a>>63)
	y := uint64(b<<1 ^ b>>63)
	for x >= 0x80 && firstByte(x) == firstByte(y) {
		x >>= 7
		y >>= 7
	}
	return cmp.Compare(firstByte(x), firstByte(y))
}

func firstByte(varint uint64) byte {
	if varint >= 0x80 {
		return byte(varint) | 0x80
	}
	return byte(varint)
}
