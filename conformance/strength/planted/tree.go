package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A tree is a copy of the checkout with the faults of one language.
type tree struct {
	root     string // absolute
	language string
}

// shared has what a tree takes from the checkout's folder build.
var shared = []string{"lib", "lib-ebtest", "venv", "tools", "bin/adapter-go"}

// buildTree brings the copy in build/planted up to date, with these texts in place of some files.
// Unchanged files keep their times, so that a second build is quick.
func buildTree(ctx context.Context, language string, planted map[string]string) (tree, error) {
	build, err := filepath.Abs("build")
	if err != nil {
		return tree{}, err
	}
	if _, err := os.Stat(filepath.Join(build, "bin", "adapter-go")); err != nil {
		return tree{}, fmt.Errorf("run ci/conform first: %w", err)
	}
	t := tree{filepath.Join(build, "planted", language), language}
	listing, err := git(ctx, "ls-files", "-z", "--cached", "--others", "--exclude-standard")
	if err != nil {
		return t, err
	}
	files := map[string]bool{}
	for file := range strings.SplitSeq(strings.TrimSuffix(listing, "\x00"), "\x00") {
		err := t.copy(file, planted)
		if err != nil && !errors.Is(err, fs.ErrNotExist) { // Git lists a deleted file until the commit
			return t, err
		}
		files[file] = err == nil
	}
	if err := errors.Join(t.removeOthers(files), t.link(build)); err != nil {
		return t, err
	}
	if output, err := t.script(ctx, 0, "build").CombinedOutput(); err != nil {
		return t, fmt.Errorf("%s\nthe build in %s failed: %w; check `to` of the faults in that line", output, t.root, err)
	}
	return t, nil
}

func (t tree) copy(file string, planted map[string]string) error {
	info, err := os.Stat(file)
	if err != nil {
		return err
	}
	content, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	if text, ok := planted[file]; ok {
		content = []byte(text)
	}
	target := filepath.Join(t.root, file)
	if old, err := os.ReadFile(target); err == nil && bytes.Equal(old, content) {
		return os.Chmod(target, info.Mode())
	}
	if err := os.MkdirAll(filepath.Dir(target), 0o755); err != nil {
		return err
	}
	return os.WriteFile(target, content, info.Mode())
}

// removeOthers removes the files outside build that the checkout does not have.
func (t tree) removeOthers(files map[string]bool) error {
	return fs.WalkDir(os.DirFS(t.root), ".", func(file string, entry fs.DirEntry, err error) error {
		switch {
		case file == "build":
			return fs.SkipDir
		case err != nil || entry.IsDir() || files[file]:
			return err
		}
		return os.Remove(filepath.Join(t.root, file))
	})
}

func (t tree) link(build string) error {
	for _, folder := range []string{filepath.Join(t.root, "build", "bin"), filepath.Join(build, "tools")} {
		if err := os.MkdirAll(folder, 0o755); err != nil {
			return err
		}
	}
	for _, name := range shared {
		err := os.Symlink(filepath.Join(build, name), filepath.Join(t.root, "build", name))
		if err != nil && !errors.Is(err, fs.ErrExist) {
			return err
		}
	}
	return nil
}

// limits has the time limit of each command of a script. A test that a fault makes hang has noticed the fault.
var limits = map[string]string{"build": "30m", "test": "5m"}

// script returns the language's script as a command, with this fault switched on; 0 means none.
func (t tree) script(ctx context.Context, number int, args ...string) *exec.Cmd {
	script := filepath.Join(t.root, "conformance", "strength", "planted", t.language+".sh")
	// The program timeout also passes a signal on to the script's children.
	cmd := exec.CommandContext(ctx, "timeout", append([]string{"--kill-after=10s", limits[args[0]], script}, args...)...)
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
	cmd.Dir = t.root
	cmd.Env = t.environment(number)
	return cmd
}

func (t tree) environment(number int) []string {
	return append(surface.Environment(t.root, "lib"), "PLANTED="+strconv.Itoa(number))
}
