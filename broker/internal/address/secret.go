package address

import (
	"regexp"
	"strconv"
	"strings"
)

const (
	hidden = "***"

	hostAndPort = `(\[[\w:.%]+]|[\pL\pN_.-]*)(:\d*)?`
	nearScheme  = `\b(nats|tls|wss?)(:/|;?//)/*`
)

var (
	// mayHaveSecret matches an address, also a mistyped one. It must not match the usual paths, times, keys and ids,
	// such as tls/ca.pem, 12:30:45 or https://example.com/item?id=7.
	mayHaveSecret = regexp.MustCompile(`(?is)` + nearScheme +
		`|(://|^[\w.%+=-]*:).*@` + // a login
		`|@([\w.-]+:\d|\[|(localhost|\d+(\.\d+){3})([/,]|$))` + // a token
		`|(://[^/]*|^[\w.%+=-]*(:.*)?)((\d\.\d+|localhost):\d|:\d{4,5}[/?])`) // a server
	evident     = regexp.MustCompile(`(?i)` + nearScheme + `|@(\[[\w:.%]+]|[\w.-]+):\d+([/,?]|$)`)
	mailAddress = regexp.MustCompile(`^[^/]*@[\w.-]+\.[A-Za-z]+$`) // also in an id such as welcome:ann@example.com

	anyScheme     = regexp.MustCompile(`(?i)^[^:@?]*?(://|` + nearScheme + `)|^\s+`)
	serverPattern = regexp.MustCompile(`(?s)^(` + hostAndPort + `)([/?#].*|\s*)$`)
	namePattern   = regexp.MustCompile(`^(/[\w.-]*)?`)
	atInQuery     = regexp.MustCompile(`(?s)[?&;#]\w+=.*@`)
)

// withoutSecrets replaces all but the schemes, the hosts and the name of an address with ***. It shows only what it
// recognizes, because the address may be mistyped.
func withoutSecrets(text string) string {
	if atInQuery.MatchString(text) { // what follows the @ may be a host, or the rest of a password
		return anyScheme.FindString(text) + hidden
	}
	list := strings.Split(text, ",")
	later, lastAt := text, strings.LastIndex(text, "@")
	for i, server := range list {
		_, later, _ = strings.Cut(later, ",")
		hasLaterAt := lastAt >= len(text)-len(later)
		scheme := anyScheme.FindString(server)
		at := strings.LastIndex(server, "@")
		parts := serverPattern.FindStringSubmatch(server[max(at+1, len(scheme)):])
		if parts == nil || (at < 0 && hasLaterAt) { // perhaps half of a password with a comma
			list[i] = scheme + hidden
			continue
		}
		if at >= 0 {
			scheme += hidden + "@"
		}
		path := parts[len(parts)-1]
		list[i] = scheme + parts[1] + onlyName(path)
		if strings.ContainsAny(path, "?#") && !anyScheme.MatchString(later) { // the comma may be inside a value
			return strings.Join(list[:i+1], ",")
		}
	}
	return strings.Join(list, ",")
}

// onlyName hides what follows a server, except the name of a cluster.
func onlyName(path string) string {
	name := namePattern.FindString(path)
	switch rest := strings.TrimSpace(path[len(name):]); {
	case rest == "", rest == "/":
		return path
	case rest[0] == '/', name == "":
		return "/" + hidden
	}
	return name + "?" + hidden
}

// quote returns a path that is refused, for a message. It also hides everything that may be a login or the value of a
// setting in an unknown form.
func quote(text string) string {
	at := strings.LastIndex(text, "@")
	if strings.Contains(text[:max(at, 0)], "=") { // the @ may be inside a value
		return strconv.Quote(hidden)
	}
	if isAddress(text) {
		return strconv.Quote(withoutSecrets(text))
	}
	if at >= 0 {
		text = hidden + text[at:]
	}
	if name, _, hasValue := strings.Cut(text, "="); hasValue {
		text = name + "=" + hidden
	}
	return strconv.Quote(text)
}

func isAddress(text string) bool {
	return mayHaveSecret.MatchString(text) && !mailAddress.MatchString(text) && !hasDrive(text)
}

// IsEvident reports whether a text is an address even where an id or a key belongs. It then has a scheme of NATS, or a
// login before a host with a port. Ids such as user:17@eu only resemble an address.
func IsEvident(text string) bool { return evident.MatchString(text) }
