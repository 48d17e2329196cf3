package codec

import (
	"reflect"
	"sync"
	"time"
)

// A plan says how to convert the values of a type. With it, numbers and strings are read and written through
// their addresses, which takes a fifth of the time of reflection.
type plan struct {
	kind    reflect.Kind // Struct for a time, too
	typ     reflect.Type
	isTime  bool
	isBytes bool
	key     *plan   // the plan of a map's keys; nil for other kinds
	element *plan   // the plan of what a pointer, a slice or a map holds; nil for bytes
	fields  []field // the fields of a struct, in order; nil for a time
}

type field struct {
	*plan
	offset uintptr
	level  Level
}

var plans sync.Map // reflect.Type => *plan

// planOf returns the plan of a type. It panics if the type has a part that this package cannot convert. A type must not
// contain itself.
func planOf(t reflect.Type) *plan {
	if p, found := plans.Load(t); found {
		return p.(*plan)
	}
	p := &plan{kind: t.Kind(), typ: t, isTime: t == reflect.TypeFor[time.Time]()}
	switch p.kind {
	case reflect.Int, reflect.Int32, reflect.Int64, reflect.Uint64, reflect.String, reflect.Bool:
	case reflect.Map:
		p.key = planOf(t.Key())
		p.element = planOf(t.Elem())
	case reflect.Pointer, reflect.Slice:
		p.isBytes = p.kind == reflect.Slice && t.Elem().Kind() == reflect.Uint8
		if !p.isBytes {
			p.element = planOf(t.Elem())
		}
	default:
		if p.isTime {
			break
		}
		for i, level := range FieldLevels(t) {
			if !t.Field(i).IsExported() {
				panic("codec: " + t.String() + " has an unexported field")
			}
			p.fields = append(p.fields, field{planOf(t.Field(i).Type), t.Field(i).Offset, level})
		}
	}
	plans.Store(t, p)
	return p
}
