package main

import (
	"fmt"
	"strings"
)

// adapterLayoutsFile belongs to the kit's adapter for C. Its name is relative to cabi.
const adapterLayoutsFile = "../conformance/adapters/native/c_layouts.hpp"

const adapterLayoutsHead = `// c_layouts.hpp - the frames that grow.
// Generated from the Go structs by cabi/generate; do not edit.
// clang-format off
#pragma once

#include "c_frame.hpp"

namespace adapter::layout {
`

// adapterTypes are the types of c_frame.hpp for the kinds.
var adapterTypes = map[kind]string{
	numberKind: "number", boolKind: "truth", textKind: "text", choiceKind: "text", timeKind: "number",
	durationKind: "number", orderKind: "order", recordKind: "record",
}

// adapterLayouts returns the types with which the adapter reads the results.
func adapterLayouts(results []result) string {
	var out strings.Builder
	out.WriteString(adapterLayoutsHead)
	for _, r := range results {
		fmt.Fprintf(&out, "\ninline const ordered_json %s = {\n", snakeCase(r.name))
		for _, f := range r.fields {
			fmt.Fprintf(&out, "    {%q, %s},\n", snakeCase(f.name), f.adapterType())
		}
		out.WriteString("};\n")
	}
	out.WriteString("\n} // namespace adapter::layout\n")
	return out.String()
}

func (f field) adapterType() string {
	code := `"` + adapterTypes[f.kind] + `"`
	if f.kind == resultKind {
		code = "frame_of(" + snakeCase(f.of) + ")"
	}
	switch {
	case f.list:
		return "list_of(" + code + ")"
	case f.optional:
		return "optional_of(" + code + ")"
	}
	return code
}
