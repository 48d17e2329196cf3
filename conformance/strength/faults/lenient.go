package faults

import (
	"errors"
	"fmt"
	"math/big"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

var tooWide = new(big.Int).Lsh(big.NewInt(1), 64)

// wrongValues has an example of each kind of wrong value.
var wrongValues = map[surface.Type][]any{
	surface.Identifier: {"", nil, wire.Bytes("\xff")},
	surface.Text:       {strings.Repeat("x", 1025), nil, wire.Bytes("\xff")},
	surface.Int32:      {int64(-1), tooWide},
	surface.Int64:      {int64(-1), tooWide},
}

// Lenient returns brokers that accept wrong arguments. There is a broker for each
// parameter and each kind of wrong value.
func Lenient() (all []Broken) {
	for _, system := range surface.Systems {
		for _, p := range slices.Concat(system.New, system.Options) {
			if p.Type == surface.Flag { // no value is wrong
				continue
			}
			for _, value := range []any{int64(0), int64(-1), int64(1 << 30), int64(1 << 31), tooWide} {
				c, _ := newCall(system, New, ones(system.New))
				c.Args[p.Name] = value
				args, options := c.split()
				_, err := model.New(system.Name, args, options)
				if p.Type == surface.Dispatcher || err == nil {
					continue
				}
				all = append(all, lenient(system, New, p, value))
			}
		}
		for _, op := range system.Operations {
			for i, p := range slices.Concat(op.Params, op.Options) {
				for _, value := range wrongValues[p.Type] {
					isMissing := i >= len(op.Params) && value == nil
					if !isMissing && op.Name != "calls_of" { // the adapter performs it, not the broker
						all = append(all, lenient(system, op.Name, p, value))
					}
				}
			}
		}
	}
	return all
}

func ones(params []surface.Param) []any { return slices.Repeat([]any{int64(1)}, len(params)) }

// lenient returns a broker that accepts all values of the same kind as the wrong one.
func lenient(system surface.System, op string, param surface.Param, wrong any) Broken {
	isAccepted := func(c Call, err error) bool {
		var invalid *model.InvalidArgument
		return c.Op == op && errors.As(err, &invalid) && invalid.Argument == param.Name && kindOf(c.Args[param.Name]) == kindOf(wrong)
	}
	return Broken{
		System: system.Name,
		What:   fmt.Sprintf("%s accepts %s for %s", op, wire.Format(wrong), param.Name),
		Breaks: brokenClause(system, op, param, wrong),
		New: func(args []any, options map[string]any) (model.System, error) {
			m, err := model.New(system.Name, args, options)
			if c, ok := newCall(system, New, append(slices.Clone(args), options)); ok && isAccepted(c, err) {
				m, err = model.New(system.Name, ones(system.New), nil)
			}
			if err != nil {
				return nil, err
			}
			return &broken{System: m, spec: system, perform: func(c Call) (any, error) {
				result, err := Do(m, c)
				if isAccepted(c, err) {
					return nil, nil
				}
				return result, err
			}}, nil
		},
	}
}

// brokenClause returns the clause of the core that demands an error for the value, or "". Only the event broker's
// specification names errors.
func brokenClause(system surface.System, op string, param surface.Param, wrong any) string {
	operation, _ := system.Find(op)
	switch {
	case system.Name != "event" || operation.Feature != "":
		return ""
	case param.Name == "capacity_per_partition":
		return system.Clause
	case param.Type == surface.Identifier || wrong == nil:
		return "EB-20"
	case op == New || param.Name == "payload" || (param.Name == "offset" && wrong == tooWide): // limits of the profile strict
		return ""
	}
	return operation.Clause
}

// kindOf tells negative, small and large integers apart, and other types.
func kindOf(value any) string {
	if n, ok := value.(int64); ok {
		return fmt.Sprint(n < 0, n > 0, n > 1<<30)
	}
	return fmt.Sprintf("%T", value)
}
