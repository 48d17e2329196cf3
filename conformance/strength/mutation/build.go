package mutation

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"time"
)

// The results of a build, in its folder.
const (
	adapterFile = "adapter"
	testsFolder = "tests"
)

// build writes the Go adapter and the test programs of some packages into dir.
func (p *program) build(ctx context.Context, dir string, tested []string) error {
	common := []string{"-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-o"}
	adapter := slices.Concat([]string{"go", "build"}, common, []string{filepath.Join(dir, adapterFile)})
	if err := p.compile(ctx, dir, adapter, "./conformance/adapters/go"); err != nil {
		return err
	}
	for _, folder := range tested {
		tests := slices.Concat([]string{"go", "test", "-c", "-vet=off"}, common, []string{testProgram(dir, folder)})
		if err := p.compile(ctx, dir, tests, "./"+folder); err != nil {
			return err
		}
	}
	return nil
}

// testProgram returns the path of the program with the tests of a package.
func testProgram(dir, folder string) string {
	return filepath.Join(dir, testsFolder, folder+".test")
}

// compile runs a command that takes the flags of go build. It leaves out the mutants that do not compile, and retries.
func (p *program) compile(ctx context.Context, dir string, command []string, packages ...string) error {
	overlay := filepath.Join(dir, "overlay.json")
	// -e names all errors. Optimizing thousands of copies would take longer than it saves.
	flags := []string{"-overlay", overlay}
	for _, m := range p.mutants {
		if flag := "-gcflags=.../" + m.Package() + "=-e -N -l"; !slices.Contains(flags, flag) {
			flags = append(flags, flag)
		}
	}
	for {
		if err := p.writeOverlay(overlay); err != nil {
			return err
		}
		cmd := exec.CommandContext(ctx, command[0], slices.Concat(command[1:], flags, packages)...)
		// After an interrupt, the command leaves its temporary files, and its children may keep the output open.
		cmd.Dir, cmd.Env, cmd.WaitDelay = p.root, append(os.Environ(), "TMPDIR="+dir), time.Second
		out, err := cmd.CombinedOutput()
		if err == nil {
			return nil
		}
		if !p.leaveOut(out) {
			return fmt.Errorf("%s: %w\n%s", command[0], err, out)
		}
	}
}

// writeOverlay writes the file for the compiler's flag -overlay, and the sources beside it.
func (p *program) writeOverlay(overlay string) error {
	sources, err := p.sources()
	if err != nil {
		return err
	}
	replace := map[string]string{}
	for file, source := range sources {
		replace[file] = filepath.Join(filepath.Dir(overlay), strconv.Itoa(len(replace))+".go")
		if err := os.WriteFile(replace[file], source, 0o600); err != nil {
			return err
		}
	}
	text, err := json.Marshal(map[string]any{"Replace": replace})
	return errors.Join(err, os.WriteFile(overlay, text, 0o600))
}
