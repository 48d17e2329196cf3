// Command buildlib builds the C library in a folder, on every system:
//
//	go tool buildlib [-g] [-target GOOS/GOARCH] FOLDER [GO BUILD FLAG]...
//	go tool buildlib -notices PACKAGE...
//
// For another system, give -target and set CC; with the variable GOOS, Go would build this command for that system.
// The last arguments go to `go build`, for example -tags or -asan.
// The second form prints the licences of the other projects whose code is in the packages.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

func main() {
	debug := flag.Bool("g", false, "keep the symbols and the debug information")
	target := flag.String("target", "", "build for this `GOOS/GOARCH`; an empty part stands for this machine's")
	notices := flag.Bool("notices", false, "build nothing, but print the licences in the packages that follow")
	flag.Usage = func() {
		fmt.Fprintln(os.Stderr, "usage: go tool buildlib [-g] [-target GOOS/GOARCH] FOLDER [GO BUILD FLAG]...")
		flag.PrintDefaults()
		os.Exit(2)
	}
	flag.Parse()
	if flag.NArg() == 0 {
		flag.Usage()
	}
	strip := "-s"
	if *debug {
		strip = ""
	}
	name, processor, _ := strings.Cut(*target, "/")
	err := errors.Join(os.Setenv("GOOS", name), os.Setenv("GOARCH", processor))
	if err == nil && *notices {
		err = printNotices(os.Stdout, flag.Args())
	} else if err == nil {
		err = build(flag.Arg(0), strip, flag.Args()[1:])
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "buildlib:", err)
		os.Exit(1)
	}
}

func build(folder, strip string, flags []string) error {
	settings, err := goCommand("", "env", "GOOS", "GOARCH", "CC", "GOMOD").Output()
	if err != nil {
		return fmt.Errorf("go env: %w", err)
	}
	lines := strings.Split(string(settings), "\n")
	target, err := findSystem(lines[0], lines[1])
	if err != nil {
		return err
	}
	isUsersChoice := os.Getenv("CC") != "" || strings.Contains(lines[2], " ")
	if _, err := exec.LookPath(lines[2]); err != nil && !isUsersChoice {
		return fmt.Errorf("%s is missing; %s", lines[2], target.getCompiler)
	}
	sources := filepath.Join(filepath.Dir(lines[3]), "cabi")

	// The linker's files are in a temporary folder, because the linker's flags cannot carry every path.
	work, err := os.MkdirTemp("", "buildlib")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(work) }()
	if err := checkPath(work); err != nil {
		return err
	}
	linker, err := target.prepare(sources, work, flags)
	if err != nil {
		return err
	}
	// Go's -s is not enough for Zig, so its linker gets -s, too.
	if target.strips {
		linker = strip + " " + linker
	}
	// The same sources give the same file, wherever they are. Go asks Git for nothing, because
	// Git refuses a checkout that belongs to another user.
	flags, err = goFlags(sources, "-buildid= "+strip+` -extldflags "`+linker+`"`, flags)
	if err != nil {
		return err
	}
	args := []string{
		"build", "-buildmode=c-shared", "-trimpath", "-buildvcs=false", "-mod=readonly",
		"-o", filepath.Join(work, target.library),
	}
	if err := goCommand(sources, slices.Concat(args, flags, []string{"."})...).Run(); err != nil {
		return fmt.Errorf("go build: %w", err)
	}
	return install(target, work, folder)
}

func goCommand(folder string, args ...string) *exec.Cmd {
	command := exec.Command("go", args...)
	command.Dir = folder
	command.Env = append(os.Environ(), "GOWORK=off", "CGO_ENABLED=1")
	command.Stderr = os.Stderr
	return command
}

// install replaces the files in the folder instead of writing to them, because a program may be using the old library.
func install(target system, work, folder string) error {
	if err := os.MkdirAll(folder, 0o777); err != nil {
		return err
	}
	staged, err := os.MkdirTemp(folder, ".build.")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(staged) }()
	for _, name := range append([]string{target.library}, target.companions...) {
		content, err := os.ReadFile(filepath.Join(work, name))
		if err != nil {
			return err
		}
		err = os.WriteFile(filepath.Join(staged, name), content, 0o666)
		if err == nil {
			err = os.Rename(filepath.Join(staged, name), filepath.Join(folder, name))
		}
		if err != nil {
			return err
		}
	}
	if target.link == "" {
		return nil
	}
	link := filepath.Join(staged, target.link)
	return errors.Join(os.Symlink(target.library, link), os.Rename(link, filepath.Join(folder, target.link)))
}
