package gocall

import (
	"iter"
	"reflect"
	"regexp"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// set reports whether the Go type can hold the value. Null is also the zero time.
func set(to reflect.Value, v any) bool {
	switch {
	case to.Kind() == reflect.Interface && v != nil:
		to.Set(reflect.ValueOf(v))
		return true
	case to.Kind() == reflect.Pointer && v != nil:
		to.Set(reflect.New(to.Type().Elem()))
		return set(to.Elem(), v)
	}
	switch v := v.(type) {
	case nil:
		return to.Kind() == reflect.Pointer || to.Kind() == reflect.Interface || isBytes(to) || to.Type() == reflect.TypeFor[time.Time]()
	case string:
		return setText(to, v)
	case wire.Bytes:
		if isBytes(to) {
			to.SetBytes(v)
			return true
		}
		return setText(to, string(v))
	case int64:
		if setTime(to, v) {
			return true
		}
		fits := to.CanInt() && !to.OverflowInt(v)
		if fits {
			to.SetInt(v)
		}
		return fits
	case bool:
		is := to.Kind() == reflect.Bool
		if is {
			to.SetBool(v)
		}
		return is
	case []any:
		if to.Kind() == reflect.Struct {
			return setTuple(to, v)
		}
		return to.Kind() == reflect.Slice && setList(to, v)
	case map[string]any:
		if to.Kind() == reflect.Struct {
			return setStruct(to, v)
		}
		return to.Kind() == reflect.Map && setMap(to, v)
	}
	return false
}

func isBytes(v reflect.Value) bool { return v.Type() == reflect.TypeFor[[]byte]() }

// setTime sets a time or a duration, which cases have in milliseconds. It shortens durations
// that would overflow; the broker still refuses them.
func setTime(to reflect.Value, milliseconds int64) bool {
	switch to.Interface().(type) {
	case time.Time:
		to.Set(reflect.ValueOf(time.UnixMilli(milliseconds)))
	case time.Duration:
		to.SetInt(min(max(milliseconds, -1), 1<<40) * int64(time.Millisecond))
	default:
		return false
	}
	return true
}

func setText(to reflect.Value, s string) bool {
	is := to.Kind() == reflect.String
	if is {
		to.SetString(s)
	}
	return is
}

func setList(to reflect.Value, list []any) bool {
	to.Set(reflect.MakeSlice(to.Type(), len(list), len(list)))
	for i, v := range list {
		if !set(to.Index(i), v) {
			return false
		}
	}
	return true
}

// setTuple sets the fields in order.
func setTuple(to reflect.Value, tuple []any) bool {
	for i := 0; i < to.NumField() && i < len(tuple); i++ {
		if !set(to.Field(i), tuple[i]) {
			return false
		}
	}
	return to.NumField() == len(tuple)
}

func setMap(to reflect.Value, object map[string]any) bool {
	to.Set(reflect.MakeMap(to.Type()))
	for key, v := range object {
		element := reflect.New(to.Type().Elem()).Elem()
		if !set(element, v) {
			return false
		}
		to.SetMapIndex(reflect.ValueOf(key), element)
	}
	return true
}

// setStruct sets the fields that the map has.
func setStruct(to reflect.Value, object map[string]any) bool {
	known := 0
	for i := range to.NumField() {
		if v, ok := object[nameOf(to.Type().Field(i))]; ok {
			known++
			if !set(to.Field(i), v) {
				return false
			}
		}
	}
	return known == len(object)
}

// hump matches the end of a word: OwnedPartitions, RackID, IDWindow.
var hump = regexp.MustCompile(`([a-z]|ID)([A-Z])`)

// nameOf returns the name of a field in package surface.
func nameOf(field reflect.StructField) string {
	return strings.ToLower(hump.ReplaceAllString(field.Name, "${1}_${2}"))
}

// attributes are the attributes of a record, if their type is a string. This package cannot
// import package event, because the tests of package event import this one.
type attributes interface {
	Time() time.Time
	Key() string
	ID() string
	Headers() iter.Seq2[string, string]
}

func attributesValue(a attributes) map[string]any {
	headers := []any{}
	for name, value := range a.Headers() {
		headers = append(headers, []any{name, textValue(value)})
	}
	value := map[string]any{"time": a.Time().UnixMilli(), "key": textValue(a.Key()), "headers": headers}
	if id := a.ID(); id != "" {
		value["id"] = id
	}
	return value
}

// FromGo converts a Go value to a value of package wire.
func FromGo(v reflect.Value) any {
	if a, is := v.Interface().(attributes); is && v.Kind() == reflect.String {
		return attributesValue(a)
	}
	switch t := v.Interface().(type) {
	case wire.Bytes: // in a note, which has been converted before
		return t
	case time.Time:
		if t.IsZero() {
			return int64(0)
		}
		return t.UnixMilli()
	case time.Duration:
		return t.Milliseconds()
	}
	switch v.Kind() {
	case reflect.String:
		return textValue(v.String())
	case reflect.Slice:
		if isBytes(v) {
			return bytesValue(v.Bytes())
		}
		list := make([]any, v.Len())
		for i := range list {
			list[i] = FromGo(v.Index(i))
		}
		return list
	case reflect.Map:
		object := map[string]any{}
		for entries := v.MapRange(); entries.Next(); {
			object[entries.Key().String()] = FromGo(entries.Value())
		}
		return object
	case reflect.Struct:
		object := map[string]any{}
		for i := range v.NumField() {
			field := v.Type().Field(i)
			isExtra := field.Anonymous || field.Name == "Duplicate"
			if !isExtra || !v.Field(i).IsZero() {
				object[nameOf(field)] = FromGo(v.Field(i))
			}
		}
		return object
	case reflect.Pointer, reflect.Interface:
		if v.IsNil() {
			return nil
		}
		return FromGo(v.Elem())
	case reflect.Bool:
		return v.Bool()
	}
	return v.Int()
}

func textValue(s string) any {
	if !utf8.ValidString(s) {
		return wire.Bytes(s)
	}
	return s
}

// bytesValue distinguishes nil, which is null, from empty bytes.
func bytesValue(b []byte) any {
	if b == nil {
		return nil
	}
	return wire.Bytes(b)
}
