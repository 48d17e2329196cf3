package main

import (
	"encoding/binary"
	"fmt"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker"
)

// wordSize is the size of a word in bytes. eventbroker.h describes word frames.
const wordSize = 8

func padding(n int) int { return -n & (wordSize - 1) }

type wordWriter struct{ bytes []byte }

func (w *wordWriter) addNumber(n int64) {
	w.bytes = binary.LittleEndian.AppendUint64(w.bytes, uint64(n))
}

func (w *wordWriter) addText(s string) {
	w.addNumber(int64(len(s)))
	w.bytes = append(w.bytes, s...)
	w.pad()
}

func (w *wordWriter) addNumbers(numbers ...int64) {
	for _, n := range numbers {
		w.addNumber(n)
	}
}

func (w *wordWriter) addTexts(list []string) {
	w.addNumber(int64(len(list)))
	for _, s := range list {
		w.addText(s)
	}
}

func (w *wordWriter) addNullable(s *string) {
	if s == nil {
		w.addNumber(-1)
		return
	}
	w.addText(*s)
}

func (w *wordWriter) addInt32s(list []int32) {
	w.addNumber(int64(len(list)))
	for _, n := range list {
		w.bytes = binary.LittleEndian.AppendUint32(w.bytes, uint32(n))
	}
	w.pad()
}

func (w *wordWriter) pad() { w.bytes = append(w.bytes, make([]byte, padding(len(w.bytes)))...) }

// A wordReader reads a word frame. After the first error it returns zero
// values, so that the caller checks for an error only once, with end. It
// compares each count with the bytes that are left before it allocates memory.
type wordReader struct {
	left []byte // not read yet
	read int    // bytes read so far
	err  error
}

func (r *wordReader) fail(argument, format string, values ...any) {
	if r.err == nil {
		r.err = &broker.ArgumentError{Argument: argument, Reason: fmt.Sprintf(format, values...)}
		r.left = nil
	}
}

func (r *wordReader) failFrame(format string, values ...any) {
	r.fail("frame", format, values...)
}

func (r *wordReader) failAtEnd() { r.failFrame("ends at byte %d inside a value", r.read+len(r.left)) }

func (r *wordReader) take(n int) []byte {
	if n > len(r.left) {
		r.failAtEnd()
		return nil
	}
	taken := r.left[:n]
	r.left = r.left[n:]
	r.read += n
	return taken
}

func (r *wordReader) readNumber() int64 {
	if word := r.take(wordSize); word != nil {
		return int64(binary.LittleEndian.Uint64(word))
	}
	return 0
}

// readNarrow reads a number that must fit in the type T.
func readNarrow[T int16 | int32](r *wordReader, argument, field string) T {
	n := r.readNumber()
	if int64(T(n)) != n {
		r.fail(argument, "%s %d does not fit %d bits", field, n, 8*unsafe.Sizeof(T(0)))
	}
	return T(n)
}

// readCount reads the number of elements that follow. Each has at least size
// bytes.
func (r *wordReader) readCount(size int) int {
	n := r.readNumber()
	if n < 0 || n > int64(len(r.left)/size) {
		r.failFrame("counts %d elements at byte %d, with %d bytes left", n, r.read-wordSize, len(r.left))
		return 0
	}
	return int(n)
}

// readBytes returns the bytes of a string without copying them. ok is false for null, and after an error.
func (r *wordReader) readBytes() (bytes []byte, ok bool) {
	n := r.readNumber()
	switch {
	case n == -1 || r.err != nil:
		return nil, false
	case n == 0:
		return r.left[:0], true
	case n < -1 || n > int64(len(r.left)):
		r.failFrame("has a string of %d bytes at byte %d, with %d left", n, r.read-wordSize, len(r.left))
		return nil, false
	}
	padded := r.take(int(n) + padding(int(n)))
	if padded == nil {
		return nil, false
	}
	return padded[:n], true
}

func (r *wordReader) readNullable() *string {
	if bytes, ok := r.readBytes(); ok {
		return new(string(bytes))
	}
	return nil
}

func (r *wordReader) readText(argument, field string) string {
	bytes, ok := r.readBytes()
	if !ok {
		r.fail(argument, "%s is null", field)
	}
	return string(bytes)
}

func (r *wordReader) readInt32s() []int32 {
	list := make([]int32, r.readCount(4))
	for i := range list {
		if n := r.take(4); n != nil {
			list[i] = int32(binary.LittleEndian.Uint32(n))
		}
	}
	r.take(padding(4 * len(list)))
	return list
}

// end returns the first error. It is also an error if the frame has more bytes.
func (r *wordReader) end() error {
	if len(r.left) > 0 {
		r.failFrame("goes on at byte %d after the value", r.read)
	}
	return r.err
}

// readList reads a list whose elements have at least size bytes each.
func readList[T any](r *wordReader, size int, element func() T) []T {
	elements := make([]T, r.readCount(size))
	for i := range elements {
		elements[i] = element()
	}
	return elements
}
