// Command compare compares range assignment with Kafka's, for random consumer groups
// (RA-03, RA-04), and the partitions of random keys (EX-16). ci/kafka runs these steps:
//
//	compare write GROUPS FILE      writes random keys and groups
//	java eventbroker.Oracle ...    writes Kafka's answers
//	compare judge GROUPS ANSWERS   compares them with ours
package main

import (
	"errors"
	"fmt"
	"os"
	"strconv"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "compare:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	if len(args) != 3 {
		return errors.New("usage: compare write|judge GROUPS FILE")
	}
	groups, err := strconv.ParseUint(args[1], 10, 32)
	if err != nil || groups == 0 {
		return fmt.Errorf("%q is not a number of groups", args[1])
	}
	switch args[0] {
	case "write":
		return write(groups, args[2])
	case "judge":
		return judge(groups, args[2])
	}
	return fmt.Errorf("%q is neither write nor judge", args[0])
}
