package main

import (
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/internal/address"
)

// commandLine returns a command for the same broker that a user can paste into a shell. A password
// becomes ***. The names are the arguments after BROKER.
func (a *app) commandLine(command string, h home, names []string, flags ...string) string {
	for _, option := range [][2]string{{"--credentials", a.security.Credentials}, {"--ca", a.security.CA},
		{"--certificate", a.security.Certificate}, {"--certificate-key", a.security.Key}} {
		if option[1] != "" {
			flags = append(flags, option[:]...)
		}
	}
	args := append([]string{h.String()}, names...)
	words := slices.Concat(args, flags)
	hasList := len(names) > 2 // as in TOPIC ID ID
	if hasList || slices.ContainsFunc(args, func(word string) bool { return strings.HasPrefix(word, "-") }) {
		words = slices.Concat(flags, []string{"--"}, args)
	}
	for i, word := range words {
		words[i] = shellWord(address.HideWhole(word, a.given...))
	}
	return "eventbroker " + command + " " + strings.Join(words, " ")
}

// flagWords returns a flag with its value, as one word if the value may look like a flag.
func flagWords(flag, value string) []string {
	if strings.HasPrefix(value, "-") {
		return []string{flag + "=" + value}
	}
	return []string{flag, value}
}
