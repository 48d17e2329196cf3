//go:build !cluster

package main

import (
	"flag"
	"os"
)

func run() error {
	handles := flag.Bool("handles", false, "make calls by handle")
	flag.Parse()
	if *handles {
		return byHandles.serve(os.Stdin, os.Stdout)
	}
	return plain.serve(os.Stdin, os.Stdout)
}
