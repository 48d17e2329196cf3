package main

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

const javaHead = `// Generated from eventbroker.h by cabi/generate; do not edit.
package io.github.eventbroker;

import java.lang.foreign.MemorySegment;

/** The constants and functions of eventbroker.h. {@link Call} explains how to use them. */
abstract class Abi {
    abstract long handle();
    abstract long copy(String argument, String text) throws Throwable;
    abstract long copy(byte[] bytes) throws Throwable;
    abstract long copiedLength();
    abstract long output();
    abstract long outputSize();
    abstract boolean needsLargerOutput(long result) throws Throwable;
    abstract long check(long result) throws Throwable;

`

const javaFunction = `
    private static final MemorySegment %[1]s = Library.function("%[1]s");
    final long %[2]s(%[3]s) throws Throwable {
        %[4]s
    }
`

// javaRetry is the body of a function with a buf. Other functions get the same arguments each time, so a second call
// would not help them.
const javaRetry = `long result;
        do result = %s;
        while (needsLargerOutput(result));
        return check(result);`

// javaArguments is the number of arguments that Libc.call passes to every function.
const javaArguments = 12

var (
	// withoutStatus are the functions that cannot fail. Java calls them directly.
	withoutStatus = []string{"eb_abi_version", "eb_last_cause", "eb_last_error", "eb_needed", "eb_strerror"}

	// rawBytes are the parameters with a length that are not text.
	rawBytes = []string{"bytes", "frame", "messages"}

	constant   = regexp.MustCompile(`\bEB_(\w+) (?:= )?(-?\d+)\b`)
	underscore = regexp.MustCompile(`_.`)
)

// javaClass returns a class with the decimal constants of the header, and a method for each function.
func javaClass(code string, functions []function) string {
	var out strings.Builder
	out.WriteString(javaHead)
	for _, match := range constant.FindAllStringSubmatch(code, -1) {
		if _, err := strconv.ParseInt(match[2], 10, 32); err == nil {
			fmt.Fprintf(&out, "    static final int %s = %s;\n", match[1], match[2])
		} else {
			fmt.Fprintf(&out, "    static final long %s = %sL;\n", match[1], match[2])
		}
	}
	for _, f := range functions {
		if !slices.Contains(withoutStatus, f.name) {
			params, args := javaParams(f)
			for range javaArguments - len(f.params) {
				args = append(args, "0")
			}
			call := fmt.Sprintf("Libc.call(%s, %s)", f.name, strings.Join(args, ", "))
			body := "return check(" + call + ");"
			if slices.ContainsFunc(f.params, func(p param) bool { return p.name == "buf" }) {
				body = fmt.Sprintf(javaRetry, call)
			}
			fmt.Fprintf(&out, javaFunction, f.name, camelCase(strings.TrimPrefix(f.name, "eb_")),
				strings.Join(params, ", "), body)
		}
	}
	return out.String() + "}\n"
}

// javaParams returns the parameters of the method, and the arguments that it passes to C.
func javaParams(f function) (params, args []string) {
	for i := 0; i < len(f.params); i++ {
		p := f.params[i]
		name := camelCase(p.name)
		switch {
		case i == 0 && p.ctype == "uint64_t":
			args = append(args, "handle()")
		case p.name == "buf":
			args = append(args, "output(), outputSize()")
			i++
		case i+1 < len(f.params) && f.params[i+1].name == p.name+"_len":
			kind := "String "
			copied := fmt.Sprintf("%q, %s", p.name, name)
			if slices.Contains(rawBytes, p.name) {
				kind = "byte[] "
				copied = name
			}
			params = append(params, kind+name)
			args = append(args, "copy("+copied+"), copiedLength()")
			i++
		default:
			params = append(params, "long "+name)
			args = append(args, name)
		}
	}
	return params, args
}

func camelCase(name string) string {
	return underscore.ReplaceAllStringFunc(name, func(s string) string { return strings.ToUpper(s[1:]) })
}
