package faults

import (
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// A Call is an operation with its arguments and options by name.
type Call struct {
	Op     string
	Args   map[string]any
	system surface.System
}

// A Perform performs calls on one broker.
type Perform func(Call) (any, error)

// Do performs a call on a broker.
func Do(s model.System, c Call) (any, error) {
	return s.Call(c.Op, c.positional())
}

// New is the name of the constructor in a [Call].
const New = "new"

func find(system surface.System, op string) (surface.Operation, bool) {
	if op == New {
		return surface.Operation{Params: system.New, Options: system.Options}, true
	}
	return system.Find(op)
}

// newCall returns false if the operation does not exist or takes other arguments.
func newCall(system surface.System, op string, args []any) (Call, bool) {
	operation, known := find(system, op)
	c := Call{op, map[string]any{}, system}
	if last := len(operation.Params); len(args) == last+1 {
		if options, are := args[last].(map[string]any); are {
			maps.Copy(c.Args, options)
			args = args[:last]
		}
	}
	if !known || len(args) < surface.Required(operation.Params) || len(args) > len(operation.Params) {
		return Call{}, false
	}
	for i, param := range operation.Given(args) {
		c.Args[param.Name] = args[i]
	}
	return c, true
}

func hearNew(system surface.System, hears func(*Call), args []any, options map[string]any) ([]any, map[string]any) {
	c, ok := newCall(system, New, append(slices.Clone(args), options))
	if !ok {
		return args, options
	}
	hears(&c)
	return c.split()
}

// split returns the arguments by position, and the options.
func (c Call) split() (args []any, options map[string]any) {
	operation, _ := find(c.system, c.Op)
	for i, param := range operation.Params {
		if value, given := c.Args[param.Name]; given || i < surface.Required(operation.Params) {
			args = append(args, value)
		}
	}
	options = map[string]any{}
	for _, param := range operation.Options {
		if value, given := c.Args[param.Name]; given {
			options[param.Name] = value
		}
	}
	return args, options
}

// positional returns the arguments as a case has them, with the options in a map at the end.
func (c Call) positional() []any {
	args, options := c.split()
	if len(options) > 0 {
		args = append(args, options)
	}
	return args
}

// With returns the call with another argument, if it takes one of this name.
func (c Call) With(name string, value any) Call {
	if _, takes := c.Args[name]; takes {
		c.Args = maps.Clone(c.Args)
		c.Args[name] = value
	}
	return c
}

// As returns a call of another operation with the same arguments.
func (c Call) As(op string) Call {
	c.Op = op
	return c
}

// Text returns an argument that is a string, or "".
func (c Call) Text(name string) string {
	switch s := c.Args[name].(type) {
	case string:
		return s
	case wire.Bytes:
		return string(s)
	}
	return ""
}

// Number returns an argument that is an integer within 64 bits, or -1.
func (c Call) Number(name string) int64 {
	if n, ok := c.Args[name].(int64); ok {
		return n
	}
	return -1
}

// ChangeText changes these arguments, if they are strings.
func (c Call) ChangeText(change func(string) string, names ...string) {
	for _, name := range names {
		switch s := c.Args[name].(type) {
		case string:
			c.Args[name] = change(s)
		case wire.Bytes:
			c.Args[name] = wire.Bytes(change(string(s)))
		}
	}
}

// Refuse returns a fault: the constructor refuses this value of an option.
func Refuse(option string, value int64) func(*Call) {
	return func(c *Call) {
		if c.Op == New && c.Args[option] == value {
			c.Args[option] = int64(-1)
		}
	}
}

// Default returns a fault: the constructor takes this value if the option is missing.
func Default(option string, value int64) func(*Call) {
	return func(c *Call) {
		if _, given := c.Args[option]; c.Op == New && !given {
			c.Args[option] = value
		}
	}
}
