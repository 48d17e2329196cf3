// Command caseids prints the ids and aliases of the kit's cases. The tests build it with the last release, too.
package main

import (
	"fmt"
	"log"
	"strings"

	"github.com/eventbroker/eventbroker/cases"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
)

func main() {
	all, err := corpus.Load(cases.FS)
	if err != nil {
		log.Fatal(err)
	}
	for _, c := range all {
		fmt.Println(strings.Join(c.IDs(), "\n"))
	}
}
