// Package address reads the text that says where a broker is, for the command eventbroker and for At of package
// eventbroker.
package address

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
)

// An Address names a file or a cluster. The zero value stands for memory.
type Address struct {
	Path    string // empty for a cluster
	Servers string // may contain passwords, so never print it
	Name    string // the name of the cluster
	Shown   string // the text without its secrets
}

var schemePattern = regexp.MustCompile(`^([A-Za-z][A-Za-z0-9+]*)://`)

// Parse reads a path, or the URL of a cluster. It refuses the same missing paths as [ParseStrictly], which would accept
// a mistyped name once the file exists. Its errors call the text by the name subject, and show no secret.
func Parse(text, subject string) (Address, error) {
	if !isPath(text) {
		return parseCluster(text, subject)
	}
	if meaning := misread(text, misreadings); meaning != "" {
		return Address{}, fmt.Errorf("%s looks like %s.\n%s", quote(text), meaning, useDotSlash)
	}
	if typo := describeTypo(text); typo != "" {
		return Address{}, errors.New(strings.Replace(typo, forms, formsWithoutMemory, 1))
	}
	return Address{Path: text, Shown: text}, nil
}

func isPath(text string) bool {
	return !schemePattern.MatchString(strings.TrimSpace(text)) || hasDrive(text)
}

func parseCluster(text, subject string) (Address, error) {
	text = strings.TrimSpace(text)
	scheme := schemePattern.FindString(text)
	if !slices.Contains([]string{"nats://", "tls://", "ws://", "wss://"}, strings.ToLower(scheme)) {
		return Address{}, fmt.Errorf("%s is not supported; give a local path, or nats:// or tls:// for a cluster",
			scheme)
	}
	if strings.Contains(text, "://***@") { // pasted from our own output
		return Address{},
			errors.New(subject + " has *** for the login; put the login back, or set NATS_URL and write nats:///NAME")
	}
	if strings.Contains(text, hidden+"/") {
		return Address{}, errors.New(subject + " has *** for the path of a WebSocket; put the path back")
	}
	text = strings.TrimSuffix(text, "/")
	slash := strings.LastIndex(text, "/")
	a := Address{Servers: text[:slash], Name: text[slash+1:]}
	if a.Name == "" || len(a.Servers) < len(scheme) || strings.Contains(a.Name, "@") {
		return Address{}, errors.New(subject +
			" lacks the name of the cluster, as in nats://HOST:PORT/NAME; NAME is the --name of its replicas")
	}
	if strings.Contains(a.Name, "?") { // not quoted, because it may have a password
		return Address{}, errors.New(subject + " has a query after the name of the cluster; put a login first")
	}
	if hasUnusedPart(a.Servers) {
		return Address{}, errors.New(subject + " has a path, query or fragment after a server, " +
			"which would be ignored; write nats://HOST:PORT/NAME, or nats://HOST1:PORT,HOST2:PORT/NAME")
	}
	a.Shown = withoutSecrets(a.Servers) + onlyName("/"+a.Name)
	if a.Servers == scheme {
		a.Servers = os.Getenv("NATS_URL")
		if a.Servers == "" {
			return Address{}, errors.New(subject + " has no server, and NATS_URL is not set")
		}
	}
	return a, nil
}

var (
	natsScheme = regexp.MustCompile(`(?i)(nats|tls)://`)
	webSocket  = regexp.MustCompile(`(?i)\bwss?://`)
	afterHost  = regexp.MustCompile(`[/?#][^/?#,\s]`)
)

// hasUnusedPart reports whether text follows a server, such as "test" in nats://host/test/orders. Otherwise that
// address would name the same cluster as nats://host/live/orders. A WebSocket sends such text to its proxy.
func hasUnusedPart(servers string) bool {
	hosts := servers[strings.LastIndex(servers, "@")+1:] // a password may have any character
	return !webSocket.MatchString(servers) && afterHost.MatchString(natsScheme.ReplaceAllString(hosts, ""))
}

// A misreading has a pattern for texts that are probably not local files, and says what they look like instead.
type misreading struct {
	pattern *regexp.Regexp
	meaning string
}

var misreadings = []misreading{
	{nearlyMemory, "a broker in memory, which only its own process can reach. Give a path, or nats://HOST:PORT/NAME"},
	{regexp.MustCompile(`(?i)^(nats|tls|ws|wss):|^[^/]+:\d+/|^([^/]+[@,])?(\[[^/]+]|[^/:]*):\d{4,5}(,|$)`),
		likeCluster},
	{regexp.MustCompile(`^[\w.-]+@([A-Za-z][\w.-]*|\d+(\.\d+){3}):`), "a file on another machine"},
	{regexp.MustCompile(`^\s|^[^/]*\s$`), "a name with stray white space"},
	{windowsPath, "a path of Windows"},
}

const (
	likeCluster = "an address. For a cluster, write nats://HOST:PORT/NAME"
	useDotSlash = "For a file of that name, put ./ before it."
)

var (
	memoryPattern = regexp.MustCompile(`^:?memory:$`)
	nearlyMemory  = regexp.MustCompile(`(?i)^:*(in[-_ ]?)?mem(ory)?([:;].*)?$`)
	windowsPath   = regexp.MustCompile(`^[A-Za-z]:/|^[^/]*\\`)
)

// misread returns the meaning of the first misreading that matches the path. It returns "" if none matches, or if the
// first part of the path exists.
func misread(path string, list []misreading) string {
	if first, _, _ := strings.Cut(path, "/"); exists(first) {
		return ""
	}
	for _, m := range list {
		if m.pattern.MatchString(path) && (m.pattern != windowsPath || runtime.GOOS != "windows") {
			return m.meaning
		}
	}
	return ""
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// hasDrive reports whether the text is a path of Windows with its drive, such as C:\data or c://data.
func hasDrive(text string) bool {
	return filepath.VolumeName(text) != "" && filepath.IsAbs(text)
}
