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
		return serve(os.Stdin, os.Stdout, byHandles.answer)
	}
	return serve(os.Stdin, os.Stdout, plain.answer)
}
