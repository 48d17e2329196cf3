package main

import (
	"io"
	"os"
	"path/filepath"
	"strings"
)

// A compression is a format of compressed files.
type compression struct {
	name   string // also the command that compresses standard input
	suffix string
	magic  string // the first bytes of a file
	unpack string // the command that writes the content of a file to standard output
}

var compressions = []compression{
	{"gzip", ".gz", "\x1f\x8b", "gzip -dc"},
	{"zstd", ".zst", "\x28\xb5\x2f\xfd", "zstd -dc"},
	{"xz", ".xz", "\xfd7zXZ\x00", "xz -dc"},
	{"bzip2", ".bz2", "BZh", "bzip2 -dc"},
	{"zip", ".zip", "PK\x03\x04", "unzip -p"},
}

// findCompression returns nil unless the path has a compressed file.
func findCompression(path string) *compression {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return nil
	}
	f, err := os.Open(path)
	if err != nil {
		return nil
	}
	defer f.Close() //nolint:errcheck // it was only read
	first, _ := io.ReadAll(io.LimitReader(f, 16))
	for _, c := range compressions {
		if strings.HasPrefix(string(first), c.magic) {
			return &c
		}
	}
	return nil
}

// restorePipe returns the end of a command line that restores its output.
func restorePipe(to home) string { return "| eventbroker restore - " + shellWord(to.String()) }

// refuseCompressed returns an error if the file is compressed. rest says what to do with the unpacked output.
func refuseCompressed(path, rest string) error {
	if c := findCompression(path); c != nil {
		return usagef("%q is compressed with %s; run: %s %s %s", path, c.name, c.unpack, shellWord(path), rest)
	}
	return nil
}

// refuseSuffix returns an error if the name of a new backup promises a compression.
func refuseSuffix(from, to home) error {
	for _, c := range compressions {
		if strings.EqualFold(filepath.Ext(to.path), c.suffix) {
			return usagef("a backup is not compressed, but its name ends with %s; choose another name, or run: "+
				"eventbroker backup %s - | %s > %s", c.suffix, shellWord(from.String()), c.name, shellWord(to.path))
		}
	}
	return nil
}
