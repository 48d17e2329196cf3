package main

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/strength/mutation"
)

// isAmong reports whether any name is a path or a link to the file.
func isAmong(file os.FileInfo, names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool {
		other, err := os.Stat(name)
		return err == nil && os.SameFile(file, other)
	})
}

// corpusInputs returns the files that the value of --cases may stand for. Other files in its folder can be reports.
func corpusInputs(folder string) []string {
	if folder == "" {
		return nil
	}
	names := append(filesIn(folder, corpus.IsCaseFile), folder)
	contract := filepath.Join(folder, corpus.ContractFile)
	if _, err := os.Stat(contract); err != nil {
		return names
	}
	for _, extension := range profile.All()[1:] {
		names = append(names, filepath.Join(folder, extension.String()+".md"))
	}
	return append(names, contract, filepath.Join(folder, corpus.ProofsFile))
}

// mutateInputs returns the files that mutate reads.
func mutateInputs() []string {
	root := checkoutOfExecutable()
	isSource := func(base string) bool { return filepath.Ext(base) == ".go" }
	return append(filesIn(filepath.Join(root, "broker"), isSource), filepath.Join(root, mutation.ListFile))
}

// filesIn returns the files in or below a folder whose base name passes the test.
func filesIn(folder string, test func(base string) bool) (names []string) {
	_ = fs.WalkDir(os.DirFS(folder), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && test(entry.Name()) {
			names = append(names, filepath.Join(folder, name))
		}
		return nil // the reader of the files reports errors
	})
	return names
}

var shellWord = regexp.MustCompile(`"[^"]*"|'[^']*'|[^\s"'=;&|<>()]+`)

// adapterInputs returns the regular files that the values of --adapter name, such as a script. It expands no variables.
func adapterInputs(adapters ...string) (names []string) {
	for _, text := range adapters {
		_, command, found := strings.Cut(text, "=")
		if !found {
			command = text
		}
		for _, word := range shellWord.FindAllString(command, -1) {
			word = strings.Trim(word, `"'`)
			if info, err := os.Stat(word); err == nil && info.Mode().IsRegular() {
				names = append(names, word)
			}
		}
	}
	return names
}
