// Package gocall calls Go functions with values of package wire. The Go adapter and the
// tests of the brokers use it, so that they need no code for each operation.
package gocall

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// capitals matches what a name in Go has in upper case.
var capitals = regexp.MustCompile(`_id(_[a-z]|$)|(^|_)[a-z]`)

// Methods returns the operations of a system that are methods of the broker. For example,
// create_topic is the method CreateTopic.
func Methods(system string, broker any) map[string]any {
	found := map[string]any{}
	s, _ := surface.FindSystem(system)
	for _, op := range s.Operations {
		name := capitals.ReplaceAllStringFunc(op.Name, func(s string) string {
			return strings.ToUpper(strings.ReplaceAll(s, "_", ""))
		})
		if method := reflect.ValueOf(broker).MethodByName(name); method.IsValid() {
			found[op.Name] = method.Interface()
		}
	}
	if system == "event" {
		addEventForms(found, reflect.ValueOf(broker))
	}
	return found
}

// Misuse is the error of a call that is impossible in Go, for example with null for a
// string.
type Misuse string

func (m Misuse) Error() string { return string(m) }

// Call calls a function that returns an error and perhaps a value before it. If a bool stands
// between them, false means null. If the function waits
// until its context ends, it does not wait: its deadline has passed.
func Call(function any, args []any) (any, error) {
	value, err := Prepare(function, args)()
	if err != nil {
		return nil, err
	}
	return FromGo(value), nil
}

// KindOf returns the kind of an error that a broker has returned, and "" for nil. An error that
// no case can expect is its own kind.
func KindOf(err error) string {
	switch {
	case err == nil:
		return ""
	case errors.Is(err, broker.ErrInvalidArgument):
		return surface.InvalidArgument
	case errors.Is(err, broker.ErrTimedOut):
		return surface.TimedOut
	case errors.Is(err, broker.ErrFull):
		return surface.Full
	}
	return err.Error()
}

// Prepare converts the arguments. The function that it returns only makes the call.
func Prepare(function any, args []any) func() (reflect.Value, error) {
	refuse := func(format string, args ...any) func() (reflect.Value, error) {
		return func() (reflect.Value, error) { return reflect.Value{}, Misuse(fmt.Sprintf(format, args...)) }
	}
	f := reflect.ValueOf(function)
	if !f.IsValid() {
		return refuse("there is no such operation")
	}
	types := parameters(f.Type())
	in := []reflect.Value{}
	if len(types) > 0 && types[0] == reflect.TypeFor[context.Context]() {
		in, types = append(in, reflect.ValueOf(contextFor(types))), types[1:]
	}
	args = gathered(types, args)
	if n := len(types); len(args) != n && (!f.Type().IsVariadic() || len(args) != n-1) {
		return refuse("%d arguments instead of %d", len(args), n)
	}
	for i, arg := range args {
		value := reflect.New(types[i]).Elem()
		if !set(value, arg) {
			return refuse("argument %d: no %s can be %s", i+1, types[i], wire.Format(arg))
		}
		in = append(in, value)
	}
	return func() (reflect.Value, error) {
		out := f.Call(in)
		err, _ := out[len(out)-1].Interface().(error)
		if len(out) == 1 || (len(out) == 3 && !out[1].Bool()) {
			return reflect.ValueOf((*struct{})(nil)), err
		}
		return out[0], err
	}
}

// gathered makes a tuple of the last arguments if the function takes them as the fields of one struct, like Retain.
func gathered(types []reflect.Type, args []any) []any {
	last := len(types) - 1
	if last < 0 || len(args) <= len(types) || types[last].Kind() != reflect.Struct {
		return args
	}
	return append(slices.Clone(args[:last]), args[last:])
}

// contextFor returns a context whose deadline has passed, unless the function has options with
// a timeout.
func contextFor(types []reflect.Type) context.Context {
	if last := types[len(types)-1]; last.Kind() == reflect.Struct {
		if _, has := last.FieldByName("Timeout"); has {
			return context.Background()
		}
	}
	ctx, cancel := context.WithTimeout(context.Background(), 0)
	cancel()
	return ctx
}

// parameters returns the types of the parameters. A variadic one takes options, at most
// once.
func parameters(function reflect.Type) []reflect.Type {
	types := make([]reflect.Type, function.NumIn())
	for i := range types {
		types[i] = function.In(i)
	}
	if last := len(types) - 1; function.IsVariadic() {
		types[last] = types[last].Elem()
	}
	return types
}
