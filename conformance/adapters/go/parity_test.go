package main

import (
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/stretchr/testify/assert"
)

// idioms maps patterns for the methods and options that the kit's table lacks to the reason why they may stay so.
var idioms = map[string]string{
	`Broker\.(Serve|Consume)Batches`:       "the option batches of serve and consume, because the handler has another type",
	`\w+Options\.NoJitter`:                 "jitter: false, because a bool in a struct cannot be omitted",
	`CreateOptions\.Partitions`:            "the option partition_count",
	`Broker\.Topic|Topic\.(Consumer|Name)`: "handles, which every language has and the surfaces with -handles use",
	`Broker\.InspectAll`:                   "topics and inspect in one query, for the command and the page",
	`Broker\.(Home|Options)`:               "how the broker was opened; C gets the options from the call that opens it",

	`Broker\.StartSend(Many)?|Consumer\.Wait`: "for callers that must not block, such as event loops",
	`Consumer\.NextRebalance`:                 "a part of a service, which the C interface has, too",
}

// What Go can do, every language can: the kit's table has each method and each field of a result or of options, and
// all surfaces must pass its cases.
func TestNothingExistsOnlyInGo(t *testing.T) {
	system, _ := surface.FindSystem("event")
	operations := system.AllOperations()
	var missing []string
	for _, owner := range []any{&event.Broker{}, &event.Topic{}, &event.Consumer{}} {
		for method := range reflect.TypeOf(owner).Methods() {
			i := slices.IndexFunc(operations, func(op surface.Operation) bool { return isNamed(op.Name, method.Name) })
			if i < 0 {
				missing = append(missing, reflect.TypeOf(owner).Elem().Name()+"."+method.Name)
				continue
			}
			op := operations[i]
			missing = append(missing, missingFields(method.Type.Out(0), op.Returns)...)
			for parameter := range method.Type.Ins() {
				missing = append(missing, missingOptions(parameter, slices.Concat(op.Params, op.Options))...)
			}
		}
	}
	for pattern := range idioms {
		before := len(missing)
		missing = slices.DeleteFunc(missing, regexp.MustCompile("^(?:"+pattern+")$").MatchString)
		assert.Less(t, len(missing), before, "nothing needs the idiom %s", pattern)
	}
	assert.Empty(t, missing, "add these to conformance/kit/surface and to the bindings")
}

func isNamed(inKit, inGo string) bool {
	return strings.EqualFold(strings.ReplaceAll(inKit, "_", ""), inGo)
}

// missingFields returns the exported fields in a result of Go that the kit's type lacks, at any depth.
func missingFields(inGo reflect.Type, inKit surface.Type) (missing []string) {
	fields := kitFields(inKit)
	for _, field := range exportedFields(inGo) {
		i := slices.IndexFunc(fields, func(p surface.Param) bool { return isNamed(p.Name, field.Name) })
		if i < 0 {
			missing = append(missing, element(inGo).Name()+"."+field.Name)
			continue
		}
		missing = append(missing, missingFields(field.Type, fields[i].Type)...)
	}
	return missing
}

// missingOptions returns the fields of a Go parameter that are neither a parameter in the kit nor a field of one.
func missingOptions(inGo reflect.Type, params []surface.Param) (missing []string) {
	known := slices.Clone(params)
	for _, p := range params {
		known = append(known, kitFields(p.Type)...)
	}
	for _, field := range exportedFields(inGo) {
		if !slices.ContainsFunc(known, func(p surface.Param) bool { return isNamed(p.Name, field.Name) }) {
			missing = append(missing, element(inGo).Name()+"."+field.Name)
		}
	}
	return missing
}

// element returns the type behind pointers and slices.
func element(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice {
		t = t.Elem()
	}
	return t
}

func exportedFields(t reflect.Type) []reflect.StructField {
	if t = element(t); t.Kind() != reflect.Struct {
		return nil
	}
	return slices.DeleteFunc(slices.Collect(t.Fields()), func(f reflect.StructField) bool { return !f.IsExported() })
}

// kitFields returns the fields of a type of the kit, or of its elements.
func kitFields(t surface.Type) []surface.Param {
	switch t := t.(type) {
	case surface.List:
		return kitFields(t.Of)
	case surface.Optional:
		return kitFields(t.Of)
	case *surface.Struct:
		return t.Fields
	case *surface.Tuple:
		return t.Fields
	case *surface.Options:
		return t.Fields
	}
	return nil
}
