package corpus

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/eventbroker/eventbroker/broker/textfile"
)

// Load reads the cases of all files *.yaml, *.yml and *.json in a folder tree, in the order of the files' names, and
// adds those for lanes and wrong arguments. It passes over hidden files and folders, editors' backups, and JSON that is
// meant for something else. Any other file with a similar name, such as a.yaml.txt, is an error, because its
// cases would be missed. So is a corpus without cases. The error joins a [*Problem] for each mistake.
func Load(fsys fs.FS) ([]Case, error) {
	return load(fsys, func(string) bool { return true })
}

// load reads only the files that are needed.
func load(fsys fs.FS, isNeeded func(name string) bool) ([]Case, error) {
	var cases []Case
	var problems []error
	err := fs.WalkDir(fsys, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case name != "." && isLeftover(entry.Name()):
			if entry.IsDir() {
				return fs.SkipDir
			}
			return nil
		case !utf8.ValidString(name) && (entry.IsDir() || looksLikeCases(name)): // an fs.FS cannot open it
			return &Problem{name, 0, "the name is not UTF-8: rename it"}
		case !isNeeded(name):
			return nil
		}
		found, err := loadEntry(fsys, name, entry)
		cases = append(cases, found...)
		problems = append(problems, err)
		return nil
	})
	onLanes, lanesErr := deriveLanes(cases)
	cases = append(cases, onLanes...)
	derived := deriveWrongArguments(cases)
	problems = append(problems, err, lanesErr, CheckIDs(slices.Concat(cases, derived)))
	if err := errors.Join(problems...); err != nil {
		return nil, err
	}
	if len(cases) == 0 {
		return nil, errors.New("the corpus has no cases in files *.yaml, *.yml or *.json")
	}
	cases = append(cases, withoutRepeats(derived)...)
	for i := range cases {
		cases[i].Profile = cases[i].FindProfile()
	}
	return cases, nil
}

// readFile reads a regular file of limited size. Reading a pipe could block, and
// reading a device might never end.
func readFile(fsys fs.FS, name string) ([]byte, error) {
	switch info, err := fs.Stat(fsys, name); {
	case err != nil:
		return nil, err
	case !info.Mode().IsRegular():
		return nil, &Problem{name, 0, "not a regular file"}
	}
	file, err := fsys.Open(name)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }() // it was only read
	data, err := textfile.Read(file, maxFile)
	if err != nil {
		return nil, &Problem{name, 0, err.Error()}
	}
	return data, nil
}

func loadEntry(fsys fs.FS, name string, entry fs.DirEntry) ([]Case, error) {
	if entry.Type()&fs.ModeSymlink != 0 {
		if info, err := fs.Stat(fsys, name); err != nil || info.IsDir() {
			return nil, &Problem{name, 0, "a symbolic link that leads to no file is not followed"}
		}
	}
	switch {
	case entry.IsDir() || !looksLikeCases(name):
		return nil, nil
	case !caseFile.MatchString(name):
		return nil, &Problem{name, 0, "not read as cases: their files end in .yaml, .yml or .json; rename or remove it"}
	}
	data, err := readFile(fsys, name)
	if err != nil || (isJSON(name) && isOtherJSON(data)) {
		return nil, err
	}
	return parse(name, data)
}

func isJSON(name string) bool { return strings.EqualFold(path.Ext(name), ".json") }

// isOtherJSON reports whether a file is an emptied report, a report, a saved history, or an object without any key of a
// case file, such as a schema. All else must be read, so that a mistake in a case file shows.
func isOtherJSON(data []byte) bool {
	var keys struct{ System, Cases, Format, Title, Calls json.RawMessage } // in any letter case
	if json.Unmarshal(data, &keys) != nil {
		return len(data) == 0
	}
	if keys.System != nil {
		return keys.Calls != nil && keys.Cases == nil
	}
	return (keys.Format != nil && keys.Title != nil) || (keys.Cases == nil && !caseKey.Match(data))
}

// looksLikeCases also accepts orders.yaml.txt and orders.yam.
func looksLikeCases(name string) bool {
	base := strings.ToLower(path.Base(name))
	return strings.Contains(base, ".yam") || strings.Contains(base, ".ymal") || strings.Contains(base, ".yml") || strings.Contains(base, ".json")
}

var (
	caseFile = regexp.MustCompile(`(?i)\.(ya?ml|json)$`)

	// caseKey matches the keys of a case, at any depth.
	caseKey = regexp.MustCompile(`"(steps|threads|new_raises)"\s*:\s*[\["]`)

	// backup matches the end of what editors, merge tools and downloads leave beside a file.
	backup = regexp.MustCompile(`(?i)\.(ya?ml|json)(~|#|\.~\d+~|\.\d+\.tmp|\.(bak|backup|old|orig|rej|save|sw[a-p]|te?mp)(\.?\d+)?|___jb_\w+|:Zone\.Identifier)$`)
)

// IsCaseFile reports whether [Load] reads a file with this base name.
func IsCaseFile(base string) bool { return caseFile.MatchString(base) && !isLeftover(base) }

// isLeftover reports whether a file or folder is hidden or a backup.
func isLeftover(base string) bool { return strings.HasPrefix(base, ".") || backup.MatchString(base) }

// CheckIDs refuses an id that two cases have.
func CheckIDs(cases []Case) error {
	var problems []error
	first := map[string]Case{} // id => its first use
	for _, c := range cases {
		if other, ok := first[c.ID]; ok {
			problems = append(problems, &Problem{c.File, c.Line, fmt.Sprintf("id %s is used before, %s:%d", c.ID, other.File, other.Line)})
			continue
		}
		first[c.ID] = c
	}
	return errors.Join(problems...)
}
