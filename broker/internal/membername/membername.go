// Package membername writes and reads HOST-PID-RANDOM, the name of a member that has not chosen a name.
package membername

import (
	"crypto/rand"
	"strconv"
	"strings"

	"github.com/eventbroker/eventbroker/broker"
)

const (
	// randomLetters give a name 60 random bits, because containers may have the same host name and process id.
	randomLetters = 12
	alphabet      = "abcdefghijklmnopqrstuvwxyz234567" // of rand.Text, in lower case
)

// New returns a new valid name. It shortens a long host, and replaces each byte that a name cannot have with "-".
func New(host string, process int) string {
	end := "-" + strconv.Itoa(process) + "-" + strings.ToLower(rand.Text()[:randomLetters])
	if host == "" {
		host = "unknown"
	}
	name := []byte(host[:min(len(host), broker.MaxIdentifier-len(end))])
	for i := range name {
		if new(broker.Limits).CheckName("", string(name[i:i+1])) != nil {
			name[i] = '-'
		}
	}
	return string(name) + end
}

// Parse returns the host, as [New] has written it, and the process id. It reports whether the name has that form.
func Parse(name string) (host string, process int, ok bool) {
	rest, random := cutLast(name)
	host, digits := cutLast(rest)
	id, err := strconv.ParseUint(digits, 10, strconv.IntSize-1)
	if err != nil || host == "" || len(random) != randomLetters || strings.Trim(random, alphabet) != "" {
		return "", 0, false
	}
	return host, int(id), true
}

// cutLast cuts the text at its last "-". If it has none, before is empty.
func cutLast(text string) (before, after string) {
	i := strings.LastIndexByte(text, '-')
	return text[:max(i, 0)], text[i+1:]
}
