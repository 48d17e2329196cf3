// Command planted checks that the cases notice a binding that drops or bends a value.
//
// The package faults derives the plain faults of modelled values from the table of operations. This command has
// the rest: defaults, errors, services, waits, and code that only one surface or only a test of the binding reaches.
//
// For each language, a list such as python.yaml has faults in the source of the binding. The command
// plants them all in a copy of the checkout, and builds that copy with a script such as python.sh.
// Then it switches on one fault at a time. A case must fail, or the test that the list names.
// The type fault explains the keys of a list. After ci/conform, in the root of the checkout:
//
//	go run ./conformance/strength/planted [-v] [-since COMMIT] LANGUAGE [PATTERN...]
//
// A PATTERN selects faults by their key `what`, with * and ? as in a shell.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/signal"
	"runtime"
	"sync"
	"sync/atomic"
	"syscall"
)

const usage = "usage, in the root of the checkout: go run ./conformance/strength/planted [-v] [-since COMMIT] python|cpp|java [PATTERN...]"

func main() {
	verbose := flag.Bool("v", false, "print what noticed each fault")
	since := flag.String("since", "", "plant only the faults whose file or entry has changed since this `COMMIT`")
	flag.Usage = func() {
		fmt.Fprintln(os.Stderr, usage)
		flag.PrintDefaults()
	}
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, flag.Args(), *since, *verbose)
	interrupted := ctx.Err() != nil
	stop()
	if interrupted {
		fmt.Fprintln(os.Stderr, "planted: interrupted")
		os.Exit(130)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "planted:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string, since string, verbose bool) error {
	if len(args) == 0 {
		return errors.New(usage)
	}
	language := args[0]
	all, err := readList(language)
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%w\n%s", err, usage)
	}
	if err != nil {
		return err
	}
	chosen, err := choose(all, args[1:])
	if err != nil {
		return err
	}
	if since != "" {
		all, err = changedSince(ctx, since, language, chosen)
		if err != nil {
			return err
		}
		chosen = all
	}
	if len(chosen) == 0 {
		fmt.Printf("%s: no fault is in code that has changed since %s\n", language, since)
		return nil
	}
	planted, err := plantAll(os.DirFS("."), all) // also those that no pattern selects, so that the next build is quick
	if err != nil {
		return err
	}
	tree, err := buildTree(ctx, language, planted)
	if err != nil {
		return err
	}
	ch, err := newChecker(tree)
	if err != nil {
		return err
	}
	noticed := checkAll(ctx, ch, chosen, verbose)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	fmt.Printf("%s: %d of %d faults were noticed\n", language, noticed, len(chosen))
	if noticed < len(chosen) {
		return errors.New("fix the broken entries, and add a case for each survivor, or name a test if no case can see it")
	}
	return nil
}

// checkAll checks one fault on each core at a time, and returns how many were noticed.
func checkAll(ctx context.Context, ch *checker, faults []fault, verbose bool) int {
	var noticed atomic.Int64
	var wg sync.WaitGroup
	cores := make(chan struct{}, runtime.GOMAXPROCS(0))
	for _, f := range faults {
		cores <- struct{}{}
		wg.Go(func() {
			defer func() { <-cores }()
			by, err := ch.notice(ctx, f)
			switch {
			case ctx.Err() != nil:
			case errors.Is(err, errSurvived):
				fmt.Printf("SURVIVED %s: %s\n", f.What, by)
			case err != nil:
				fmt.Printf("BROKEN   %s: %v\n", f.What, err)
			default:
				noticed.Add(1)
				if verbose {
					fmt.Printf("noticed  %s: %s\n", f.What, by)
				}
			}
		})
	}
	wg.Wait()
	return int(noticed.Load())
}
