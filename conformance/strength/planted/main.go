// Command planted checks that the cases notice a binding that drops or bends a value.
//
// For each language, a list such as python.yaml has faults in the source of the binding. The command
// plants them all in a copy of the checkout, and builds that copy with a script such as python.sh.
// Then it switches on one fault at a time. A case must fail, or the test that the list names.
// The type fault explains the keys of a list. After ci/conform, in the root of the checkout:
//
//	go run ./conformance/strength/planted [-v] LANGUAGE [PATTERN...]
//
// A PATTERN selects faults by their key `what`, with * and ? as in a shell.
package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/signal"
	"runtime"
	"sync"
	"sync/atomic"
	"syscall"

	"github.com/spf13/pflag"
)

const usage = "usage, in the root of the checkout: go run ./conformance/strength/planted [-v] python|cpp|java [PATTERN...]"

func main() {
	verbose := pflag.BoolP("verbose", "v", false, "print what noticed each fault")
	pflag.Usage = func() { fmt.Fprintf(os.Stderr, "%s\n%s", usage, pflag.CommandLine.FlagUsages()) }
	pflag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, pflag.Args(), *verbose)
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

func run(ctx context.Context, args []string, verbose bool) error {
	if len(args) == 0 {
		return errors.New(usage)
	}
	language := args[0]
	checkout := os.DirFS(".")
	all, err := readList(checkout, language)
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
	planted, err := plantAll(checkout, all)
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
		return errors.New("mend the broken entries, and add a case for each survivor, or name a test if no case can see it")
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
