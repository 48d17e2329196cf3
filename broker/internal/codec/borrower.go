package codec

import (
	"reflect"
	"unsafe"
)

// A Borrower decodes into one variable again and again, and mostly allocates nothing. The strings of the value may be
// parts of the data, and its pointers and slices may refer to memory that the next value gets, too. So the caller must
// copy whatever it keeps. A Borrower is not safe for concurrent use.
type Borrower struct {
	variable reflect.Value
	address  unsafe.Pointer // of the variable
	plan     *plan
	buffers  []reusableBuffer // at most one for each step
	isSet    bool             // the variable may not be zero
}

// A reusableBuffer is the memory for what a pointer or a slice holds. It is zero unless it is lent.
type reusableBuffer struct {
	step   *step
	list   reflect.Value  // a slice with the length that was lent last
	length int64          // of list
	first  unsafe.Pointer // the address of its elements
	isLent bool
}

// maxLent is the most bytes that a reusableBuffer lends. A longer list gets its own memory.
const maxLent = 16 << 10

// NewBorrower returns a borrower for the variable that the pointer points to.
func NewBorrower(pointer any) *Borrower {
	v := reflect.ValueOf(pointer)
	return &Borrower{variable: v.Elem(), address: v.UnsafePointer(), plan: planOf(v.Type().Elem()), isSet: true}
}

// Decode is [Level.Decode] for the variable. Its value is valid until the data changes, and until the next Decode or
// Release. After an error, the value has no meaning.
func (b *Borrower) Decode(level Level, data []byte) error {
	b.Release()
	b.isSet = true
	d := decoder{level: level, data: data, borrower: b}
	d.decode(b.plan, b.address)
	return d.finish()
}

// Release sets the variable to zero after a Decode, so that the borrower keeps no data in memory.
func (b *Borrower) Release() {
	if !b.isSet {
		return
	}
	b.isSet = false
	b.variable.SetZero()
	for i := range b.buffers {
		if s := &b.buffers[i]; s.isLent {
			s.isLent = false
			s.list.Clear()
		}
	}
}

// lend returns the address of this many zero elements for a step. It returns nil if they are too many, if the value has
// already borrowed for this step, or if b is nil.
func (b *Borrower) lend(to *step, length int64) unsafe.Pointer {
	if b == nil || length > maxLent || uintptr(length)*to.element.size > maxLent {
		return nil
	}
	s := b.bufferOf(to)
	if s.isLent {
		return nil
	}
	s.isLent = true
	if s.length != length {
		s.list.SetLen(0)
		s.list.Grow(int(length))
		s.list.SetLen(int(length))
		s.length = length
		s.first = s.list.UnsafePointer()
	}
	return s.first
}

func (b *Borrower) bufferOf(step *step) *reusableBuffer {
	for i := range b.buffers {
		if b.buffers[i].step == step {
			return &b.buffers[i]
		}
	}
	list := reflect.New(reflect.SliceOf(step.element.typ)).Elem()
	b.buffers = append(b.buffers, reusableBuffer{step: step, list: list})
	return &b.buffers[len(b.buffers)-1]
}
