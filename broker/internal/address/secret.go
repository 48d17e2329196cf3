package address

import (
	"strconv"
	"strings"
)

// withoutLogins replaces the users, passwords and tokens in a list of servers with ***.
func withoutLogins(servers string) string {
	list := strings.Split(servers, ",")
	for i, server := range list {
		scheme := schemePattern.FindString(server)
		if at := strings.LastIndex(server, "@"); at >= 0 {
			list[i] = scheme + "***" + server[at:]
		} else if strings.Contains(strings.Join(list[i:], ","), "@") {
			list[i] = "***" // perhaps the first half of a password with a comma
		}
	}
	return strings.Join(list, ",")
}

// WithoutPasswords removes from a message the passwords of addresses that were given in the wrong place.
func WithoutPasswords(message string, args []string) string {
	for _, argument := range args {
		login := argument[:max(strings.LastIndex(argument, "@"), 0)]
		_, afterScheme, hasScheme := strings.Cut(login, "://")
		if hasScheme {
			login = afterScheme
		}
		if (hasScheme || strings.Contains(login, ":")) && !hasDrive(argument) {
			quoted := strconv.Quote(login)
			message = strings.NewReplacer(login+"@", "***@", quoted[1:len(quoted)-1]+"@", "***@").Replace(message)
		}
	}
	return message
}

// quote returns a mistyped address for a message. Its form is unknown, so quote hides everything that may be a login or
// the value of a setting.
func quote(text string) string {
	if at := strings.LastIndex(text, "@"); at >= 0 {
		if strings.Contains(text[:at], "=") { // the @ may be inside a value
			return `"***"`
		}
		text = "***" + text[at:]
	}
	if name, _, hasValue := strings.Cut(text, "="); hasValue {
		text = name + "=***"
	}
	return strconv.Quote(text)
}
