package codec

import (
	"reflect"
	"sync"
	"time"
	"unsafe"
)

// A plan says how to convert the values of a type. It is a flat list of steps, also for structs within structs. So one
// loop reads or writes numbers and strings through their addresses, without reflection.
type plan struct {
	typ   reflect.Type
	size  uintptr
	steps []step
	level Level // the highest of the steps
}

// A step converts a part of a value that is no struct, or a time.
type step struct {
	kind    kind
	level   Level
	hasWord bool // if the machine word at the offset word is 0, so is the part's only byte
	word    uintptr
	offset  uintptr
	run     int   // how many steps in a row, from this one on, have the byte 0 for their zero value
	element *plan // of what a pointer, a slice or a map holds
	key     *plan // of a map's keys
	typ     reflect.Type
	field   string // the name of the field that has the level, for errors
}

type kind uint8

const (
	intKind kind = iota
	int32Kind
	int64Kind
	boolKind
	timeKind
	stringKind
	bytesKind
	pointerKind
	sliceKind
	mapKind
)

var simpleKinds = map[reflect.Kind]kind{
	reflect.Int: intKind, reflect.Int32: int32Kind, reflect.Int64: int64Kind, reflect.Uint64: int64Kind,
	reflect.Bool: boolKind, reflect.String: stringKind,
}

var plans sync.Map // reflect.Type => *plan

// planOf returns the plan of a type. It panics if the type has a part that this package cannot convert. A type must not
// contain itself.
func planOf(t reflect.Type) *plan {
	if p, found := plans.Load(t); found {
		return p.(*plan)
	}
	p := &plan{typ: t, size: t.Size()}
	p.add(step{level: First, typ: t})
	run := 0
	for i := len(p.steps) - 1; i >= 0; i-- {
		s := &p.steps[i]
		run++
		if s.kind == timeKind || s.kind == mapKind { // for these, 0 means 1970 and a map that is not nil
			run = 0
		}
		s.run = run
		p.level = max(p.level, s.level)
	}
	plans.Store(t, p)
	return p
}

// add adds the steps for a part, whose level, offset, type and field are set.
func (p *plan) add(s step) {
	t := s.typ
	switch simple, isSimple := simpleKinds[t.Kind()]; {
	case isSimple:
		s.kind = simple
	case t == reflect.TypeFor[time.Time]():
		s.kind = timeKind
	case t.Kind() == reflect.Slice && t.Elem().Kind() == reflect.Uint8:
		s.kind = bytesKind
	case t.Kind() == reflect.Slice:
		s.kind, s.element = sliceKind, planOf(t.Elem())
	case t.Kind() == reflect.Pointer:
		s.kind, s.element = pointerKind, planOf(t.Elem())
	case t.Kind() == reflect.Map:
		s.kind, s.key, s.element = mapKind, planOf(t.Key()), planOf(t.Elem())
	default:
		p.addFields(s)
		return
	}
	const wordSize = unsafe.Sizeof(uintptr(0))
	switch s.kind {
	case stringKind, bytesKind, sliceKind:
		s.hasWord, s.word = true, s.offset+wordSize // the length
	case intKind, int64Kind, pointerKind:
		s.hasWord, s.word = t.Size() == wordSize, s.offset
	default:
	}
	p.steps = append(p.steps, s)
}

func (p *plan) addFields(outer step) {
	for i, level := range FieldLevels(outer.typ) {
		f := outer.typ.Field(i)
		if !f.IsExported() {
			panic("codec: " + outer.typ.String() + " has an unexported field")
		}
		s := step{level: outer.level, offset: outer.offset + f.Offset, typ: f.Type, field: outer.field}
		if level > s.level {
			s.level, s.field = level, outer.typ.String()+"."+f.Name
		}
		p.add(s)
	}
}
