package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/spf13/pflag"
)

// targets are the flags that choose surfaces, and their profiles.
type targets struct {
	own      []string
	cluster  bool
	adapters []string // NAME=COMMAND
	timeout  time.Duration
	profiles profile.Selection
}

func (t *targets) add(flags *pflag.FlagSet) {
	flags.StringSliceVar(&t.own, "surface", nil, "`NAME` of a surface of this project, or several with commas")
	flags.BoolVar(&t.cluster, "cluster", false, "the same as --surface cluster-r1,cluster-r3, which start NATS servers and do not run by default")
	flags.StringArrayVar(&t.adapters, "adapter", nil, "`NAME=COMMAND` of an adapter; sh runs the command, or cmd on Windows; may be repeated")
	flags.DurationVar(&t.timeout, "timeout", defaultTimeout, "time limit for the hello, for each case and for the exit of an adapter")
	addProfiles(flags, &t.profiles)
}

var nameForm = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9_.-]*$`)

// A target is a surface, with the command that starts its adapter.
type target struct {
	name    string
	command adapter.Command
	own     *surface.Surface // nil for --adapter
	record  adapter.Command  // for an own surface: uses the library that counts overlapping calls
}

// list returns the targets. Without flags, these are the [surface.Surfaces] that this
// machine can run.
func (t *targets) list() ([]target, error) {
	if t.timeout <= 0 {
		return nil, fmt.Errorf("--timeout: %v must be above 0", t.timeout)
	}
	if err := noneOf("--surface", t.own, namesOf(ownSurfaces)); err != nil {
		return nil, err
	}
	var list []target
	root := checkoutOfExecutable()
	chosen := t.own
	if t.cluster {
		chosen = slices.Concat(chosen, namesOf(surface.Clusters))
	}
	if t.areDefault() {
		if !isCheckout(root) {
			return nil, errors.New("--adapter NAME='PROGRAM' is missing: without it, conform tests this project, and needs a checkout in which ci/conform built it")
		}
		chosen = defaultSurfaces(root, os.Stderr)
		if err := noneOf(defaultsVariable, chosen, namesOf(ownSurfaces)); err != nil {
			return nil, err
		}
	}
	for _, s := range ownSurfaces {
		if slices.Contains(chosen, s.Name) {
			list = append(list, target{s.Name, ownAdapter(s, root, "lib"), &s, ownAdapter(s, root, countingLibrary)})
		}
	}
	for _, text := range t.adapters {
		name, command, err := splitAdapter(text)
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(list, func(t target) bool { return t.name == name }) {
			return nil, fmt.Errorf("--adapter: there is another surface %q", name)
		}
		list = append(list, target{name: name, command: adapter.Command{Line: command}})
	}
	return list, nil
}

// areDefault reports whether the flags name no surface.
func (t *targets) areDefault() bool { return len(t.own)+len(t.adapters) == 0 && !t.cluster }

// ownAdapter returns the command of a surface, with the library in this folder of [surface.Build].
func ownAdapter(s surface.Surface, root, folder string) adapter.Command {
	return adapter.Command{Args: s.Command, Dir: root, Env: append(surface.Environment(root, folder), s.Env...)}
}

// defaultsVariable lets ci/conform replace the default surfaces. Commas separate the names.
const defaultsVariable = "CONFORM_DEFAULT_SURFACES"

// defaultSurfaces returns the names of the surfaces that run without flags. It leaves out a
// surface that needs a tool and has not been built, and writes a notice for it.
func defaultSurfaces(root string, notices io.Writer) (names []string) {
	if given := os.Getenv(defaultsVariable); given != "" {
		return strings.Split(given, ",")
	}
	for _, s := range surface.Surfaces {
		if _, err := os.Stat(filepath.Join(root, s.Files()[0])); s.Tool != "" && err != nil {
			_, _ = fmt.Fprintf(notices, "%s is left out: ci/conform builds it only if it finds %s\n", s.Name, s.Tool)
			continue
		}
		names = append(names, s.Name)
	}
	return names
}

// countingLibrary is the folder in build with the library that counts overlapping calls.
const countingLibrary = "lib-ebtest"

// missing returns an error if the command of an own surface has not been built.
func (t target) missing() error {
	if t.own == nil {
		return nil
	}
	for _, path := range t.own.Files() {
		switch _, err := os.Stat(filepath.Join(t.command.Dir, path)); {
		case err == nil:
		case !isCheckout(t.command.Dir):
			return fmt.Errorf("this conform is installed outside a checkout, so it lacks this project's surfaces: "+
				"in a checkout, run %s --surface %s", surface.BuildCommand, t.name)
		default:
			return fmt.Errorf("%s is missing in %s: in a checkout, run %s --surface %s, "+
				"which builds it together with this program", path, t.command.Dir, surface.BuildCommand, t.name)
		}
	}
	return nil
}

// surface returns the target for package runner.
func (t target) surface(timeout time.Duration, profiles profile.Selection) runner.Surface {
	s := runner.Process(t.name, t.command, timeout)
	s.Own, s.Profiles = t.own, profiles
	s.Start = t.built(s.Start)
	if t.own != nil {
		s.Record = t.built(runner.Process(t.name, t.record, timeout).Start)
	}
	return s
}

// needing returns the surface for a command with --system. A user's adapter must have these systems.
func (t target) needing(systems []string, from *targets) runner.Surface {
	s := t.surface(from.timeout, from.profiles)
	if t.own == nil {
		s.Require = systems
	}
	return s
}

// built checks that the adapter has been built before it is started.
func (t target) built(start func(context.Context) (runner.Adapter, error)) func(context.Context) (runner.Adapter, error) {
	return func(ctx context.Context) (runner.Adapter, error) {
		if err := t.missing(); err != nil {
			return nil, err
		}
		return start(ctx)
	}
}

// checkoutOfExecutable returns the root of the checkout that has this program in bin of [surface.Build].
func checkoutOfExecutable() string {
	path, err := os.Executable()
	if err == nil {
		path, err = filepath.EvalSymlinks(path)
	}
	if err != nil {
		return "."
	}
	root := filepath.Join(filepath.Dir(path), "..")
	for range strings.SplitSeq(surface.Build, string(filepath.Separator)) {
		root = filepath.Join(root, "..")
	}
	return root
}

func isCheckout(root string) bool {
	_, err := os.Stat(filepath.Join(root, "ci", "conform"))
	return err == nil
}

func splitAdapter(text string) (name, command string, err error) {
	name, command, ok := strings.Cut(text, "=")
	switch {
	case !ok || strings.TrimSpace(command) == "":
		return "", "", fmt.Errorf("--adapter: %q is no NAME=COMMAND", text)
	case !nameForm.MatchString(name):
		return "", "", errors.New("--adapter: a name may only have letters, digits, _, . and -")
	}
	return name, command, nil
}

// noneOf returns an error if a flag has a name that does not exist.
func noneOf(flag string, names, all []string) error {
	for _, name := range names {
		if !slices.Contains(all, name) {
			return fmt.Errorf("%s: %q is none of %s", flag, name, strings.Join(all, ", "))
		}
	}
	return nil
}

var ownSurfaces = slices.Concat(surface.Surfaces, []surface.Surface{surface.JavaVirtual}, surface.Clusters, surface.BindingsOnCluster, surface.BindingsOnFile)

func namesOf(surfaces []surface.Surface) []string {
	var names []string
	for _, s := range surfaces {
		names = append(names, s.Name)
	}
	return names
}

// names returns the names of all surfaces, also of those that do not run.
func (t *targets) names() []string {
	names := namesOf(ownSurfaces)
	for _, text := range t.adapters {
		name, _, _ := strings.Cut(text, "=")
		names = append(names, name)
	}
	return names
}

// given returns the value of --adapter with this name, or "" for an own surface.
func (t *targets) given(name string) string {
	for _, text := range t.adapters {
		if strings.HasPrefix(text, name+"=") {
			return text
		}
	}
	return ""
}

// flag returns the flags that choose only this surface, with the same profiles.
func (t *targets) flag(name string) string {
	if text := t.given(name); text != "" {
		return "--adapter " + quote(text) + profileFlag(t.profiles)
	}
	return "--surface " + name + profileFlag(t.profiles)
}

// commandLine quotes and joins words for a shell.
func commandLine(words []string) string {
	quoted := make([]string, len(words))
	for i, word := range words {
		quoted[i] = quote(word)
	}
	return strings.Join(quoted, " ")
}
