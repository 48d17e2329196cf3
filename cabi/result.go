package main

import (
	"encoding/binary"
	"reflect"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
)

// resultFrame returns the word frame of a result that can grow. The result is a struct of package base, or a slice of
// such structs. Its Go type decides the layout, for this writer and for the readers that cabi/generate writes:
//
//	struct           its fields in their order; inside another value, a string that holds these fields
//	slice            a list
//	pointer          a list of 0 or 1
//	time.Time        a number: milliseconds since 1970, or 0 for the zero time
//	time.Duration    a number: milliseconds
//	Order            a number: enum eb_event_order
//	bool             a number: 0 or 1
//	other integers   a number
//	other strings    a string; this includes states, kinds and the attributes of a record
//
// So every struct has a length, and a reader skips the fields that were appended after it was built.
func resultFrame(result any) []byte {
	var w resultWriter
	if v := reflect.ValueOf(result); v.Kind() == reflect.Struct {
		w.addFields(v)
	} else {
		w.addValue(v)
	}
	return w.bytes
}

type resultWriter struct{ wordWriter }

func (w *resultWriter) addFields(v reflect.Value) {
	for i := range v.NumField() {
		w.addValue(v.Field(i))
	}
}

func (w *resultWriter) addValue(v reflect.Value) {
	switch value := v.Interface().(type) {
	case time.Time:
		w.addNumber(milliseconds(value))
	case time.Duration:
		w.addNumber(value.Milliseconds())
	case event.Order:
		w.addNumber(int64(slices.Index(orders, value)))
	case bool:
		n, _ := boolResult(value, nil)
		w.addNumber(n)
	default:
		w.addByKind(v)
	}
}

func (w *resultWriter) addByKind(v reflect.Value) {
	switch v.Kind() {
	case reflect.String:
		w.addText(v.String())
	case reflect.Slice:
		w.addNumber(int64(v.Len()))
		for i := range v.Len() {
			w.addValue(v.Index(i))
		}
	case reflect.Pointer:
		if v.IsNil() {
			w.addNumber(0)
			return
		}
		w.addNumber(1)
		w.addValue(v.Elem())
	case reflect.Struct:
		w.addNumber(0) // the length, which is known only after the fields
		start := len(w.bytes)
		w.addFields(v)
		binary.LittleEndian.PutUint64(w.bytes[start-wordSize:], uint64(len(w.bytes)-start))
	default:
		w.addNumber(v.Int()) // cabi/generate refuses a struct with a field of another kind
	}
}
