package main

import (
	"cmp"
	"errors"
	"fmt"
	"go/format"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/message"
)

const exportsFile = "export_gen.go"

const exportsHead = `// Code generated from eventbroker.h by cabi/generate. DO NOT EDIT.

package main

// #include "shim.h"
import "C"

import (
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/message"
)
`

// A receiver is the Go value behind a handle.
type receiver struct {
	prefix string // of the C functions
	handle string // the name of their first parameter
	goType reflect.Type
}

var receivers = []receiver{
	{"eb_event_", "broker", reflect.TypeFor[*event.Broker]()},
	{"eb_event_topic_", "topic", reflect.TypeFor[*event.Topic]()},
	{"eb_event_consumer_", "consumer", reflect.TypeFor[*event.Consumer]()},
	{"eb_message_", "broker", reflect.TypeFor[*message.Broker]()},
}

// borrowedStrings are passed without a copy, because a broker copies the names that it keeps. A broker or a request may
// keep any other string as it is, and the caller's memory is valid only during the call.
var borrowedStrings = []string{"topic", "group", "member"}

var exportDirective = regexp.MustCompile(`(?m)^//export (\w+)$`)

// exportedFunctions returns the names of the Go functions that handwritten files export to C.
func exportedFunctions(dir string) (map[string]bool, error) {
	exported := map[string]bool{}
	files, err := filepath.Glob(filepath.Join(dir, "*.go"))
	for _, file := range files {
		if filepath.Base(file) == exportsFile {
			continue
		}
		content, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		for _, match := range exportDirective.FindAllStringSubmatch(string(content), -1) {
			exported[match[1]] = true
		}
	}
	return exported, err
}

// exports returns the Go functions that shim_gen.c calls, except those that are handwritten.
func exports(functions []function, handwrittenInC, handwrittenInGo map[string]bool) (string, error) {
	var out strings.Builder
	out.WriteString(exportsHead)
	for _, f := range functions {
		if handwrittenInC[f.name] || handwrittenInGo[f.exportName()] {
			continue
		}
		code, err := f.export()
		if err != nil {
			return "", fmt.Errorf("%s needs a handwritten %s: %w", f.name, f.exportName(), err)
		}
		out.WriteString("\n" + code)
	}
	formatted, err := format.Source([]byte(out.String()))
	return string(formatted), err
}

func (f function) exportName() string { return strings.Replace(f.name, "eb_", "shim_go_", 1) }

// export returns the Go function for a plain operation. Such an operation takes a handle, strings and numbers, like the
// method of the same name. It returns a number, or writes a word frame to its last two parameters, buf and cap.
func (f function) export() (string, error) {
	method, err := f.method()
	if err != nil {
		return "", err
	}
	inputs := slices.DeleteFunc(slices.Clone(f.params[1:]), func(p param) bool {
		return strings.HasSuffix(p.name, "_len") || p.name == "buf" || p.name == "cap"
	})
	if want := method.Type.NumIn() - 1; len(inputs) != want {
		return "", fmt.Errorf("%s takes %d arguments, not %d", method.Name, want, len(inputs))
	}
	params := []string{"handle C.uint64_t"}
	var args []string
	for i, p := range inputs {
		goType := method.Type.In(i + 1)
		if method.Type.IsVariadic() && i == len(inputs)-1 {
			goType = goType.Elem()
		}
		declaration, arg, err := p.convert(goType)
		if err != nil {
			return "", err
		}
		params = append(params, declaration)
		args = append(args, arg)
	}
	hasBuffer := f.params[len(f.params)-1].name == "cap"
	if hasBuffer {
		params = append(params, "buf unsafe.Pointer", "room C.int64_t")
	}
	body, err := returnResult(fmt.Sprintf("v.%s(%s)", method.Name, strings.Join(args, ", ")), method.Type, hasBuffer)
	const form = "//export %s\nfunc %[1]s(%s) C.int64_t {\nreturn call(handle, func(v %s) (int64, error) {\n%s\n})\n}\n"
	return fmt.Sprintf(form, f.exportName(), strings.Join(params, ", "), method.Type.In(0), body), err
}

// method returns the Go method with the name of the function: RejectID for eb_event_reject_id.
func (f function) method() (reflect.Method, error) {
	for _, r := range receivers {
		name, ok := strings.CutPrefix(f.name, r.prefix)
		if !ok || len(f.params) == 0 || f.params[0] != (param{"uint64_t", r.handle}) {
			continue
		}
		for method := range r.goType.Methods() {
			if strings.EqualFold(method.Name, strings.ReplaceAll(name, "_", "")) {
				return method, nil
			}
		}
	}
	return reflect.Method{}, errors.New("no Go method has its name")
}

// convert returns the declaration of the parameter in Go, and the expression that gives it the method's type.
func (p param) convert(to reflect.Type) (declaration, arg string, err error) {
	if p.ctype == "const char *" && to == reflect.TypeFor[string]() {
		if slices.Contains(borrowedStrings, p.name) {
			return p.name + " string", p.name, nil
		}
		return p.name + " string", "copyString(" + p.name + ")", nil
	}
	conversion := map[reflect.Type]string{
		reflect.TypeFor[time.Duration](): "duration",
		reflect.TypeFor[event.Order]():   "readOrder",
		reflect.TypeFor[event.Start]():   "event.Start", // an alias of an internal type
	}[to]
	if p.ctype != "int64_t" || (conversion == "" && !isInteger(to)) {
		return "", "", fmt.Errorf("%s has the type %s in C, but %s in Go", p.name, p.ctype, to)
	}
	return p.name + " C.int64_t", cmp.Or(conversion, to.String()) + "(" + p.name + ")", nil
}

// returnResult returns the statements that evaluate the call, and return its result as a number.
func returnResult(call string, method reflect.Type, hasBuffer bool) (string, error) {
	if method.NumOut() != 2 || method.Out(1) != reflect.TypeFor[error]() {
		return "", errors.New("the method does not return a result and an error")
	}
	switch result := method.Out(0); {
	case hasBuffer:
		return "result, err := " + call + "\nreturn putBytes(buf, room, resultFrame(result), err)", nil
	case result == reflect.TypeFor[bool]():
		return "return boolResult(" + call + ")", nil
	case result == reflect.TypeFor[int64]():
		return "return " + call, nil
	case result == reflect.TypeFor[int]():
		return "n, err := " + call + "\nreturn int64(n), err", nil
	case result == reflect.TypeFor[time.Duration]():
		return "d, err := " + call + "\nreturn d.Milliseconds(), err", nil
	default:
		return "", fmt.Errorf("the result has the type %s, but there is no buffer", result)
	}
}

// isInteger reports whether the type holds every int64_t.
func isInteger(t reflect.Type) bool { return t.Kind() == reflect.Int || t.Kind() == reflect.Int64 }
