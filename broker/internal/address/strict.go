package address

import (
	"errors"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker"
)

const (
	forms              = "write a path, memory: or nats://HOST:PORT/NAME"
	formsWithoutMemory = "write a path, or nats://HOST:PORT/NAME"
)

// ParseStrictly is [Parse] for a caller that also has brokers in memory. It also validates the name of a cluster. It
// fails with an invalid argument named address, whose message has no password.
func ParseStrictly(text string) (Address, error) {
	switch {
	case memoryPattern.MatchString(text):
		return Address{}, nil
	case strings.TrimSpace(text) == "":
		return Address{}, invalid("is empty; " + forms)
	case strings.HasPrefix(strings.ToLower(text), "memory://"):
		return Address{}, invalid(quote(text) + " looks like " + likeMemory)
	case isPath(text):
		if typo := describeTypo(text); typo != "" {
			return Address{}, invalid(typo)
		}
		return Address{Path: text, Shown: text}, nil
	}
	a, err := parseCluster(text, "address")
	if err != nil {
		return Address{}, invalid(strings.TrimPrefix(err.Error(), "address "))
	}
	if new(broker.Limits).CheckName("name", a.Name) != nil { // it may be a query with a password, so do not show it
		return Address{}, invalid("must end with the name of the cluster: 1 to 64 characters out of A-Z a-z 0-9 _ -")
	}
	return a, nil
}

const likeMemory = "a broker in memory. For that, write exactly memory:"

// typos are the misreadings of the beginning of a path.
var typos = slices.Concat([]misreading{
	{nearlyMemory, likeMemory},
	{regexp.MustCompile(`(?i)^(none|null|nil|<nil>|undefined|true|false)$|^(\(null\)|Optional[.[]|%[sv]$|%!)`),
		"a setting without a value; " + forms},
	{regexp.MustCompile(`^-`), "a flag, or a setting without a value; " + forms},
	{regexp.MustCompile("^[\"'`“”‘’<]"), "a text with stray quotes"},
	{regexp.MustCompile(`^~`), "a path that only a shell expands. Write the full path of the home folder"},
	{regexp.MustCompile(`^[\w.]+=`), "a setting with its name; " + forms},
	{regexp.MustCompile(`(?i)^(nats|tls|wss?|localhost|\d+(\.\d+){3})([/;]|$)`), likeCluster},
}, misreadings, []misreading{
	{regexp.MustCompile(`^(:|[A-Za-z][\w+]+:|[\w.-]+:[A-Za-z]+(/|$)|\w+//|[^/]*:[^/]*@)`), "a mistyped URL; " + forms},
})

// leftovers are what a file of settings or a template leaves anywhere in a path.
var leftovers = []misreading{
	{regexp.MustCompile(`://.*@|:[^/\\]*@`), "a mistyped URL; " + forms}, // the error of a file would show its login
	{regexp.MustCompile(`\s$|[\x00-\x1f\x{feff}]`), "a name with stray white space"},
	{regexp.MustCompile("[\"'`“”‘’]$"), "a text with stray quotes"},
	{regexp.MustCompile(`\$[{(A-Za-z_]|%[A-Za-z_]\w+%|\{\{|\{\w*\}|@\w+@`),
		"a text with a variable that was not expanded"},
	{regexp.MustCompile(`\?\w+=`), "a path with options; pass them as arguments of the call"},
}

// CheckFile returns an invalid argument named path, unless [ParseStrictly] reads the text as a path.
func CheckFile(text string) error {
	a, err := ParseStrictly(text)
	if wrong, isWrong := errors.AsType[*broker.ArgumentError](err); isWrong && isPath(text) {
		return &broker.ArgumentError{Argument: "path", Reason: wrong.Reason}
	}
	if a.Path == "" {
		return &broker.ArgumentError{Argument: "path", Reason: "must name a file, not memory or a cluster"}
	}
	return nil
}

// describeTypo says what a path that is probably mistyped looks like. It returns "" for any other path, and for every
// path that exists.
func describeTypo(path string) string {
	if exists(path) {
		return ""
	}
	if meaning := misread(path, typos); meaning != "" && !hasDrive(path) { // C:\me@home is no login
		return quote(path) + " looks like " + meaning + "\n" + useDotSlash
	}
	missing := path
	if exists(filepath.Dir(path)) {
		missing = filepath.Base(path)
	}
	for _, m := range leftovers {
		// These typos also happen in a path that begins with ./, so that cannot be the way to insist.
		if m.pattern.MatchString(missing) {
			return quote(path) + " looks like " + m.meaning +
				"\nFor a file of that name, first create it as an empty file."
		}
	}
	if !exists(filepath.Dir(path)) && HideWhole(path, path) != path {
		return quote(path) + " looks like a mistyped URL; " + forms // the error of a missing folder would show it
	}
	return ""
}

func invalid(reason string) error { return &broker.ArgumentError{Argument: "address", Reason: reason} }
