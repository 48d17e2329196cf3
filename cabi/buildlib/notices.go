package main

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

const preface = `This software contains code of the projects below, under these licences. Go's
runtime and standard library have the same licence as golang.org/x/sys.
`

// printNotices prints the licences of the other modules that the packages import on any supported system.
func printNotices(out io.Writer, packages []string) error {
	const format = "{{with .Module}}{{if not .Main}}{{.Path}} {{.Dir}}{{end}}{{end}}"
	args := slices.Concat([]string{"list", "-mod=readonly", "-buildvcs=false", "-deps", "-f", format}, packages)
	var listed []byte
	for _, system := range []string{"linux", "darwin", "windows"} {
		command := goCommand("", args...)
		command.Env = append(command.Env, "GOOS="+system, "GOARCH=amd64")
		modules, err := command.Output()
		if err != nil {
			return fmt.Errorf("go list: %w", err)
		}
		listed = append(listed, modules...)
	}
	text := []byte(preface)
	for _, line := range slices.Compact(slices.Sorted(strings.Lines(string(listed)))) {
		module, folder, _ := strings.Cut(strings.TrimSuffix(line, "\n"), " ")
		licences, err := readLicences(folder)
		if err != nil {
			return err
		}
		text = fmt.Appendf(text, "\n---- %s ----\n\n%s", module, licences)
	}
	_, err := out.Write(text)
	return err
}

// readLicences returns the content of the files LICENSE* and NOTICE* in the folder.
func readLicences(folder string) ([]byte, error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, err
	}
	var all []byte
	for _, entry := range entries {
		if strings.HasPrefix(entry.Name(), "LICENSE") || strings.HasPrefix(entry.Name(), "NOTICE") {
			content, err := os.ReadFile(filepath.Join(folder, entry.Name()))
			if err != nil {
				return nil, err
			}
			all = append(all, content...)
		}
	}
	if len(all) == 0 {
		return nil, fmt.Errorf("%s has no file LICENSE", folder)
	}
	return all, nil
}
