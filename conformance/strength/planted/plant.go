package main

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
)

// A syntax says how a language chooses between two expressions at run time.
type syntax struct {
	choice  string // takes the number of the fault, the wrong expression and the right one
	prelude string // goes before the source
}

// inC declares getenv under another name, because Python.h must be the first header.
var inC = syntax{
	choice: `(PLANTED_IS("%d") ? (%s) : (%s))`,
	prelude: `#ifndef PLANTED_IS
char *planted_getenv(const char *) __asm__("getenv");
#define PLANTED_IS(number) (planted_getenv("PLANTED") && !__builtin_strcmp(planted_getenv("PLANTED"), number))
#endif
#line 1
`,
}

var syntaxes = map[string]syntax{
	".c":    inC,
	".h":    inC,
	".hpp":  inC,
	".java": {choice: `("%d".equals(System.getenv("PLANTED")) ? (%s) : (%s))`},
	".py":   {choice: `((%[2]s) if __import__('os').getenv('PLANTED') == '%[1]d' else (%[3]s))`},
}

// A site is the place of a fault's expression in its file.
type site struct {
	fault
	begin, end int // in bytes
}

// plantAll returns the new text of each file that has faults.
func plantAll(checkout fs.FS, faults []fault) (map[string]string, error) {
	byFile := map[string][]fault{}
	for _, f := range faults {
		byFile[f.file] = append(byFile[f.file], f)
	}
	planted := map[string]string{}
	var problems []error
	for file, faults := range byFile {
		source, err := fs.ReadFile(checkout, file)
		if err == nil {
			planted[file], err = plant(file, string(source), faults)
		}
		problems = append(problems, err)
	}
	return planted, errors.Join(problems...)
}

func plant(file, source string, faults []fault) (string, error) {
	language, ok := syntaxes[path.Ext(file)]
	if !ok {
		return "", fmt.Errorf("%s: faults cannot be planted in such a file", file)
	}
	var sites []site
	var problems []error
	for _, f := range faults {
		s, err := locate(source, f)
		if err != nil {
			problems = append(problems, fmt.Errorf("%s: %q: %w", file, f.What, err))
			continue
		}
		sites = append(sites, s)
	}
	slices.SortStableFunc(sites, func(a, b site) int { return cmp.Or(a.begin-b.begin, b.end-a.end) })
	text, err := language.replace(source, 0, len(source), sites)
	return language.prelude + text, errors.Join(append(problems, err)...)
}

// replace returns source[begin:end] with a choice at each site. A site comes before those inside it.
func (language syntax) replace(source string, begin, end int, sites []site) (string, error) {
	var text strings.Builder
	for len(sites) > 0 {
		outer := sites[0]
		after := 1
		for ; after < len(sites) && sites[after].begin < outer.end; after++ {
			if sites[after].end > outer.end {
				return "", fmt.Errorf("%s: %q and %q overlap", outer.file, outer.What, sites[after].What)
			}
		}
		right, err := language.replace(source, outer.begin, outer.end, sites[1:after])
		if err != nil {
			return "", err
		}
		wrong := strings.ReplaceAll(outer.To, "«»", "("+source[outer.begin:outer.end]+")")
		text.WriteString(source[begin:outer.begin])
		fmt.Fprintf(&text, language.choice, outer.number, wrong, right)
		begin = outer.end
		sites = sites[after:]
	}
	return text.String() + source[begin:end], nil
}

var marked = regexp.MustCompile(`^([^«»]*)«([^«»]+)»([^«»]*)$`)

func locate(source string, f fault) (site, error) {
	parts := marked.FindStringSubmatch(f.At)
	if parts == nil {
		return site{}, errors.New("at needs one expression between « and »")
	}
	from := 0
	if f.After != "" {
		anchors := regexp.MustCompile(literal(f.After)).FindAllStringIndex(source, -1)
		if len(anchors) != 1 {
			return site{}, fmt.Errorf("%q occurs %d times instead of once", f.After, len(anchors))
		}
		from = anchors[0][0]
	}
	at := regexp.MustCompile(literal(parts[1]) + "(" + literal(parts[2]) + ")" + literal(parts[3]))
	found := at.FindAllStringSubmatchIndex(source[from:], -1)
	if len(found) == 0 || (len(found) > 1 && f.After == "") {
		return site{}, fmt.Errorf("%q occurs %d times instead of once; `after` can choose a place", f.At, len(found))
	}
	return site{f, from + found[0][2], from + found[0][3]}, nil
}

var whiteSpace = regexp.MustCompile(`\s+`)

// literal returns a regular expression for the text, with any white space for its white space.
func literal(text string) string {
	return whiteSpace.ReplaceAllLiteralString(regexp.QuoteMeta(text), `\s+`)
}
