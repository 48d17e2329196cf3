package natscluster

import (
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/nats-io/nats.go"
)

// A space separates addresses only in front of a scheme. Otherwise the first half of a password with
// a space would become a host.
var spaceBeforeScheme = regexp.MustCompile(`(?i)([^\s,])\s+((?:nats|tls|wss?)://)`)

// parseAddresses returns the URLs of a list, which may end with a comma.
func parseAddresses(urls string) (addresses []*url.URL, err error) {
	urls = strings.TrimSuffix(strings.TrimSpace(urls), ",")
	for address := range strings.SplitSeq(spaceBeforeScheme.ReplaceAllString(urls, "$1,$2"), ",") {
		u, valid := parseURL(strings.TrimSpace(address))
		// In nats://to,ken@host, the first half of the token would become a host, and reach the name server.
		if valid && u.User != nil && !strings.Contains(address, "://") && len(addresses) > 0 {
			valid = addresses[len(addresses)-1].User != nil
		}
		if !valid {
			return nil, invalid("url", "must look like nats://host:4222 or tls://user:password@host:4222, "+
				"with commas between several servers and percent-encoding in passwords")
		}
		addresses = append(addresses, u)
	}
	return addresses, nil
}

func parseURL(address string) (u *url.URL, valid bool) {
	if !strings.Contains(address, "://") {
		address = "nats://" + address
	}
	u, err := url.Parse(address)
	if err != nil || u.Hostname() == "" || !slices.Contains([]string{"nats", "tls", "ws", "wss"}, u.Scheme) {
		return nil, false
	}
	// In both cases, the host has a part of the password.
	lacksAt := strings.Contains(u.Hostname(), ":") && !strings.HasPrefix(u.Host, "[")
	return u, !lacksAt && !strings.Contains(u.Path+u.RawQuery+u.Fragment, "@")
}

// checkIgnored fails if nats.go would ignore a path, query or fragment, or if such a part asks for security that the
// connection would lack. The error shows no value, which may be secret.
func checkIgnored(addresses []*url.URL, o *nats.Options) (err error) {
	encrypted := usesTLS(addresses, o)
	for _, u := range addresses {
		for _, p := range partsOf(u, o) {
			for _, setting := range p.settings {
				name, hasValue := askedFor(setting)
				way := ""
				isSetting := hasValue || !p.sent
				if tlsName.MatchString(name) && !encrypted && isSetting {
					way = "for TLS, write tls://host, or wss://host for a WebSocket"
				} else if hasValue && !p.sent {
					way = missingIdentity(name, u, o)
				}
				if way != "" {
					return invalid("url", "%q in the %s would be ignored; %s", name, p.name, way)
				}
			}
			if len(p.settings) > 0 && !p.sent && err == nil { // a later part may have better advice
				err = invalid("url", "the %s after %s would be ignored; remove it", p.name, u.Host)
			}
		}
	}
	return err
}

// usesTLS reports whether nats.go insists on TLS, which then applies to all addresses.
func usesTLS(addresses []*url.URL, o *nats.Options) bool {
	return o.Secure || o.TLSHandshakeFirst || o.TLSConfig != nil || o.RootCAsCB != nil || o.TLSCertCB != nil ||
		slices.ContainsFunc(addresses, func(u *url.URL) bool { return u.Scheme == "tls" || u.Scheme == "wss" })
}

// A part is the path, query or fragment of a URL.
type part struct {
	name     string
	settings []string // such as "tls=true" or "tls"
	sent     bool     // the part is in the request that opens a WebSocket, where a proxy may read it
}

func partsOf(u *url.URL, o *nats.Options) []part {
	split := func(text, separators string) []string {
		return strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune(separators, r) })
	}
	webSocket := u.Scheme == "ws" || u.Scheme == "wss"
	return []part{
		{"path", split(u.EscapedPath(), "/&;"), webSocket && o.ProxyPath == ""},
		{"query", split(u.RawQuery, "?&;"), webSocket},
		{"fragment", split(u.EscapedFragment(), "?&;"), false},
	}
}

// The names by which other clients and databases ask for security, as askedFor returns them.
var (
	tlsName = regexp.MustCompile(`^(use|require|enable|start)?(tls|ssl|secure|encrypt(ed|ion)?)` +
		`(mode|required|enabled?|verify|(handshake)?first)?$`)
	caName          = regexp.MustCompile(`^(tls|ssl)?((root)?cas?(certs?)?|rootcert)(file|path)?$`)
	certificateName = regexp.MustCompile(`^(tls|ssl)?(client)?(cert|certificate|key)(file|path)?$`)
	passwordName    = regexp.MustCompile(`^(auth|(auth|access)?token|user(name)?|pass(word|wd)?|pwd|secret|apikey)$`)
	credentialsName = regexp.MustCompile(`^(user)?(creds?|credentials?|jwt|nkey(seed)?|seed)(file|path)?$`)
)

// askedFor returns the name of a setting such as "Use_TLS=1", in lower case and without
// punctuation. It returns "" if the value is empty or switches the setting off.
func askedFor(setting string) (name string, hasValue bool) {
	name, value, hasValue := strings.Cut(setting, "=")
	off := []string{"", "0", "false", "no", "off", "none", "disable", "disabled"}
	if hasValue && slices.Contains(off, strings.ToLower(value)) {
		return "", true
	}
	if decoded, err := url.QueryUnescape(name); err == nil {
		name = decoded
	}
	return strings.NewReplacer("_", "", "-", "", ".", "", " ", "").Replace(strings.ToLower(name)), hasValue
}

// missingIdentity returns how to give the password or file that a setting names. It returns "" for
// other settings, and if the connection gets such a password or file in another way.
func missingIdentity(name string, u *url.URL, o *nats.Options) string {
	logsIn := u.User != nil || o.UserJWT != nil || o.Nkey != "" || o.User != "" || o.UserInfo != nil || o.Token != "" ||
		o.TokenHandler != nil
	lacksCA := o.RootCAsCB == nil && (o.TLSConfig == nil || o.TLSConfig.RootCAs == nil)
	configHasCertificate := o.TLSConfig != nil &&
		(len(o.TLSConfig.Certificates) > 0 || o.TLSConfig.GetClientCertificate != nil)
	switch {
	case passwordName.MatchString(name) && !logsIn:
		return "write tls://user:password@host or tls://token@host"
	case credentialsName.MatchString(name) && !logsIn:
		return "give a NATS credentials file in the option credentials"
	case caName.MatchString(name) && lacksCA:
		return "give the file in the option ca"
	case certificateName.MatchString(name) && o.TLSCertCB == nil && !configHasCertificate:
		return "give the files in the options certificate and key"
	}
	return ""
}
