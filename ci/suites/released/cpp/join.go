// Package cpp joins the C++ programs of pages, for the tests that run them.
package cpp

import (
	"fmt"
	"regexp"
	"strings"
)

var include = regexp.MustCompile(`(?m)^#include .*$`)

// Join makes one C++ program of several, because each build takes seconds. Its argument is the
// number of the program to run. Each text must end with its function main. The compiler's messages
// name it by its place.
func Join(places, texts []string) string {
	var includes, bodies, mains strings.Builder
	for i, text := range texts {
		text = strings.TrimSpace(text)
		fmt.Fprintln(&includes, strings.Join(include.FindAllString(text, -1), "\n"))
		fmt.Fprintf(&bodies, "namespace program%d {\n#line 1 %q\n%s return 0; } }\n", i, places[i],
			strings.TrimSuffix(include.ReplaceAllString(text, ""), "}"))
		fmt.Fprintf(&mains, "program%d::main, ", i)
	}
	return fmt.Sprintf("%s#include <cstdlib>\n%sint (*mains[])() = {%s};\n"+
		"int main(int, char **arguments) { return mains[std::atoi(arguments[1])](); }\n", &includes, &bodies, &mains)
}
