package mutation

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"github.com/eventbroker/eventbroker/conformance/adapter"
)

// A target is a surface on which mutants run.
type target struct {
	surface string
	adapter func(root, dir string) string // returns the adapter's path; dir is the folder of the build
	flags   string                        // for the adapter
}

// targets are in the order in which they run. Go detects nearly all mutants. Handles
// remember members, and C uses buffers with fixed sizes.
var targets = []target{
	{surface: "go", adapter: builtGo},
	{surface: "go-handles", adapter: builtGo, flags: "--handles"},
	{surface: "c", adapter: func(root, _ string) string { return filepath.Join(root, "build", "bin", "adapter-c") }},
}

func builtGo(_, dir string) string { return filepath.Join(dir, "adapter") }

// command starts the adapter with a mutant of the build in dir. Its memory is limited,
// because a mutant may allocate without end.
func (t target) command(root, dir string, mutant int) adapter.Command {
	return adapter.Command{
		Line: "ulimit -v 8000000; exec '" + t.adapter(root, dir) + "' " + t.flags,
		Env:  append(os.Environ(), "LD_LIBRARY_PATH="+dir, selector+"="+strconv.Itoa(mutant)),
	}
}

// build writes the Go adapter and the C library into dir.
func (p *program) build(ctx context.Context, dir string) error {
	command := []string{"go", "build", "-trimpath", "-ldflags=-s -w", "-o", builtGo("", dir)}
	if err := p.compile(ctx, dir, command, "./conformance/adapters/go"); err != nil {
		return err
	}
	return p.compile(ctx, dir, []string{"cabi/build.sh", dir})
}

// compile runs a command that takes the flags of go build. It leaves out the mutants that do not compile, and retries.
func (p *program) compile(ctx context.Context, dir string, command []string, packages ...string) error {
	overlay := filepath.Join(dir, "overlay.json")
	// -e names all errors. Optimizing thousands of copies would take longer than it saves.
	flags := []string{"-overlay", overlay}
	for _, m := range p.mutants {
		if flag := "-gcflags=.../" + path.Dir(m.File) + "=-e -N -l"; !slices.Contains(flags, flag) {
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
