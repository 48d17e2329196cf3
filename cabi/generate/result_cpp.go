package main

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

const cppHead = "// " + resultsNote + `
// clang-format off
#pragma once

%s
#include <chrono>
#include <cstdint>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {
%s
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
`

const cppStruct = `
%[2]sstruct %[1]s : private detail::Extensible {
%[3]s};

[[nodiscard]] inline bool operator==(const %[1]s &a, const %[1]s &b) {
    return %[4]s;
}


/// Prints the name of the type and all fields. Times and durations are in milliseconds.
inline std::ostream &operator<<(std::ostream &out, const %[1]s &value) {
    out << "%[1]s(";
%[5]s    return out << ")";
}

namespace detail {

inline %[1]s read_%[6]s(ResultReader frame) {
    %[1]s value;
%[7]s    return value;
}

} // namespace detail
`

const cppAdapterHead = "// " + resultsNote + `
// It converts the results that can grow to values of the protocol.
// clang-format off
#pragma once

#include "cpp_fields.hpp"

namespace eventbroker {
%s
} // namespace eventbroker
`

var cppKinds = map[kind]spelling{
	numberKind:   {"std::int64_t", "frame.number()", "0"},
	boolKind:     {"bool", "frame.number() == 1", ""},
	textKind:     {"std::string", "frame.string()", ""},
	choiceKind:   {"std::string", "frame.string()", ""},
	timeKind:     {"detail::OptionalTime", "optional_time(frame.number())", "empty"},
	durationKind: {"std::chrono::milliseconds", "std::chrono::milliseconds(frame.number())", "0"},
	orderKind:    {"Order", "static_cast<Order>(frame.number())", ""},
	recordKind:   {"ConsumerRecord", "frame.record()", ""},
}

// cppInitializers spell out the defaults that {} would hide.
var cppInitializers = map[string]string{
	"std::int64_t":              " = 0",
	"std::chrono::milliseconds": "{0}",
	"Order":                     " = Order::partition",
}

func cppSpelling(f field) spelling {
	s := cppKinds[f.kind]
	if f.kind == resultKind {
		s = spelling{publicName(f.of), "read_" + snakeCase(f.of) + "(frame.frame())", ""}
	}
	switch {
	case f.list:
		return spelling{"std::vector<" + s.typeName + ">", "frame.list([&] { return " + s.read + "; })", "empty"}
	case f.optional:
		return spelling{"std::optional<" + s.typeName + ">", "frame.optional([&] { return " + s.read + "; })", "empty"}
	}
	return s
}

// cppHeader returns the header with one of resultsOfCalls, and with the results that first occur in it.
func cppHeader(results []result, root string) string {
	includes := []string{cppInclude("Print"), cppInclude("ResultReader")}
	structs := ""
	for _, r := range results {
		if r.root != root {
			continue
		}
		structs += cppResult(r)
		for _, inner := range results {
			if inner.root != root && slices.ContainsFunc(r.fields, func(f field) bool { return f.of == inner.name }) {
				includes = append(includes, cppInclude(inner.root))
			}
		}
	}
	slices.Sort(includes)
	return fmt.Sprintf(cppHead, strings.Join(slices.Compact(includes), ""), structs)
}

func cppInclude(name string) string { return "#include <eventbroker/" + snakeCase(name) + ".hpp>\n" }

func cppResult(r result) string {
	doc := r.comment("EventBroker::$2") + " A later version may add fields."
	if slices.ContainsFunc(r.fields, func(f field) bool { return f.kind == timeKind }) {
		doc += " Each time is an optional time point of std::chrono::system_clock."
	}
	members := eachField(r.fields, "\n", func(f field) string {
		s := cppSpelling(f)
		doc := commentLines("    /// ", 120, f.comment("", s.zero, "- %s: %s")...)
		initializer := cmp.Or(cppInitializers[s.typeName], "{}")
		return fmt.Sprintf("%s    %s %s%s;\n", doc, s.typeName, snakeCase(f.name), initializer)
	})
	equal := eachField(r.fields, " &&\n           ", func(f field) string {
		return fmt.Sprintf("a.%s == b.%[1]s", snakeCase(f.name))
	})
	printed := eachField(r.fields, "", func(f field) string { return cppPrint(f, f.name == r.fields[0].name) })
	read := eachField(r.fields, "", func(f field) string {
		return fmt.Sprintf("    value.%s = %s;\n", snakeCase(f.name), cppSpelling(f).read)
	})
	return fmt.Sprintf(cppStruct, publicName(r.name), commentLines("/// ", 120, doc), members, equal, printed,
		snakeCase(r.name), read)
}

// cppPrint returns the statement that prints a field. As in all results, a name or record at the beginning has no
// label, and a long reason is cut.
func cppPrint(f field, first bool) string {
	label := `"` + snakeCase(f.name) + `=" << `
	switch {
	case !first:
		label = `", ` + label[1:]
	case f.name == "Name" || f.kind == recordKind:
		label = ""
	}
	printer := "Printed"
	if f.name == "Reason" {
		printer = "Excerpt"
	}
	return fmt.Sprintf("    out << %sdetail::%s{value.%s};\n", label, printer, snakeCase(f.name))
}

// cppAdapter returns the header with which the kit's adapter converts the results.
func cppAdapter(results []result) string {
	var functions strings.Builder
	for _, r := range results {
		fmt.Fprintf(&functions, "\ninline void to_json(adapter::json &json, const %s &value) {\n", publicName(r.name))
		for _, f := range r.fields {
			fmt.Fprintf(&functions, "    json[%q] = field_of(value.%[1]s);\n", snakeCase(f.name))
		}
		functions.WriteString("}\n")
	}
	return fmt.Sprintf(cppAdapterHead, functions.String())
}
