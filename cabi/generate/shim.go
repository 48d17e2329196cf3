package main

import (
	"fmt"
	"slices"
	"strings"
)

const shimHead = `/* Generated from eventbroker.h by cabi/generate; do not edit. */
/* clang-format off */
#include "_cgo_export.h"
#include "shim.h"
`

// shims returns the definitions of all functions that are not handwritten.
func shims(functions []function, handwritten map[string]bool) string {
	var out strings.Builder
	out.WriteString(shimHead)
	for _, f := range functions {
		if !handwritten[f.name] {
			out.WriteString("\n" + f.shim())
		}
	}
	return out.String()
}

// shim returns the definition of the function: it checks each pointer and size
// and then calls the Go function of the same name.
func (f function) shim() string {
	goName := f.exportName()
	if len(f.params) == 1 && (strings.HasSuffix(f.name, "_close") || strings.HasSuffix(f.name, "_end")) {
		return fmt.Sprintf("%s {\n    SHIM_ENTER_OR(EB_OK);\n    return %s(%s);\n}\n",
			f.head(), goName, f.params[0].name)
	}
	body := []string{"SHIM_ENTER();"}
	var args []string
	for i, p := range f.params {
		arg := p.name
		problem := ""
		switch {
		case strings.HasPrefix(f.name, "eb_event_service_") && (p.name == "error" || p.name == "reason"),
			f.name == "eb_event_reason" && p.ctype == "const char *":
			arg = fmt.Sprintf("SHIM_ANY_TEXT(%s)", p.name)
		case p.name == "thread":
			arg = "SHIM_THREAD(thread)"
		case p.isPointer() && i+1 < len(f.params) && f.params[i+1].name == p.name+"_len":
			arg = fmt.Sprintf("SHIM_STRING(%s)", p.name)
			problem = fmt.Sprintf("shim_check_string(%s, %[1]s_len)", p.name)
		case strings.HasSuffix(p.name, "_len"):
			continue // is part of the string before it
		case p.name == "log":
			body = slices.Insert(body, 0, "SHIM_CLEAR_LOG(log);")
			problem = "shim_check_optional(log)"
		case p.isPointer():
			arg = fmt.Sprintf("(%s)%s", strings.TrimPrefix(p.ctype, "const "), p.name)
			problem = fmt.Sprintf("shim_check_pointer(%s, %d)", p.name, p.alignment())
		case p.name == "cap" || p.name == "count":
			problem = fmt.Sprintf("shim_check_size(%s)", p.name)
		}
		args = append(args, arg)
		if problem != "" {
			body = append(body, f.check(p.name, problem))
		}
	}
	body = append(body, fmt.Sprintf("return %s(%s);", goName, strings.Join(args, ", ")))
	return fmt.Sprintf("%s {\n    %s\n}\n", f.head(), strings.Join(body, "\n    "))
}

func (f function) head() string {
	params := make([]string, len(f.params))
	for i, p := range f.params {
		params[i] = strings.Replace(p.ctype+" "+p.name, "* ", "*", 1)
	}
	return fmt.Sprintf("%s %s(%s)", f.result, f.name, strings.Join(params, ", "))
}

// check returns C code that refuses the argument if problem, an expression in C, is not
// NULL. A closed handle is reported first, as in every language.
func (f function) check(argument, problem string) string {
	handle := f.params[0]
	if handle.ctype != "uint64_t" {
		return fmt.Sprintf("SHIM_CHECK_ARGUMENT(%q, %s);", argument, problem)
	}
	system := strings.Split(f.name, "_")[1]
	isOpen := fmt.Sprintf("shim_go_%s_%s_check", system, handle.name) // a Go function, which checks the handle
	return fmt.Sprintf("SHIM_CHECK_ON(%s, %s, %q, %s);", isOpen, handle.name, argument, problem)
}

// alignment returns the alignment in bytes that the pointer must have. Buffers
// without a type hold frames of 8-byte words.
func (p param) alignment() int {
	switch {
	case strings.Contains(p.ctype, "uint8_t"):
		return 1
	case strings.Contains(p.ctype, "int32_t"):
		return 4
	}
	return 8
}

// symbols returns what `nm -D` lists for the library.
func symbols(functions []function) string {
	names := []string{"EB_2"}
	for _, f := range functions {
		names = append(names, f.name+"@@EB_2")
	}
	slices.Sort(names)
	return strings.Join(names, "\n") + "\n"
}
