package web

import (
	"crypto/subtle"
	"fmt"
	"net/http"
	"net/netip"
	"net/url"
	"regexp"
	"slices"
	"strings"
)

// tokenHeader is not Authorization, so that a proxy in front of the page can use that for its own login.
const tokenHeader = "Eventbroker-Token"

var validHost = regexp.MustCompile(`^([A-Za-z0-9._-]+|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?$`)

// Guard returns a handler that refuses the hosts and origins that the page refuses, and passes other
// requests to next. It asks for no token. Use it for what you serve beside the page, for example metrics.
func (h *Handler) Guard(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case !isLoopback(r.Host) && !h.lists(r.Host): // another site can point its name at this machine
			text := fmt.Sprintf("The host %.100q is not allowed. Add it with --host, or in Go to Options.Hosts.",
				r.Host)
			http.Error(w, text, http.StatusForbidden)
		case !h.allowsOrigin(r):
			http.Error(w, "Requests from other origins are not allowed. "+
				"Behind a proxy, add its name with --host, or in Go to Options.Hosts.", http.StatusForbidden)
		default:
			next.ServeHTTP(w, r)
		}
	})
}

// hostName returns the host without its port and brackets.
func hostName(host string) string { return (&url.URL{Host: host}).Hostname() }

func isLoopback(host string) bool {
	address, err := netip.ParseAddr(hostName(host))
	return (err == nil && address.IsLoopback()) || strings.EqualFold(hostName(host), "localhost")
}

// lists reports whether Options.Hosts has the host, with its port or without any. Browsers leave out the ports 80 and
// 443.
func (h *Handler) lists(host string) bool {
	return slices.ContainsFunc(h.options.Hosts, func(allowed string) bool {
		return isHost(allowed, host, "http") || isHost(allowed, host, "https") ||
			strings.EqualFold(strings.Trim(allowed, "[]"), hostName(host))
	})
}

var defaultPorts = map[string]string{"http": ":80", "https": ":443"}

// isHost reports whether a browser writes the name as this host in an address with this scheme.
func isHost(name, host, scheme string) bool {
	return strings.EqualFold(name, host) || strings.EqualFold(name, host+defaultPorts[scheme])
}

// allowsOrigin reports whether the request comes from the page itself, from a link, or from no browser.
func (h *Handler) allowsOrigin(r *http.Request) bool {
	site := r.Header.Get("Sec-Fetch-Site")
	if (site == "cross-site" || site == "same-site") && r.Header.Get("Sec-Fetch-Mode") != "navigate" {
		return false
	}
	// Trust the browser's "same-origin", because a proxy may drop the port of the Host.
	if site == "same-origin" || r.Header.Get("Origin") == "" {
		return true
	}
	origin, err := url.Parse(r.Header.Get("Origin"))
	if err != nil {
		return false
	}
	// A proxy may have replaced the Host, so an origin that is listed in full counts, too.
	same := func(host string) bool { return isHost(host, origin.Host, origin.Scheme) }
	return same(r.Host) || slices.ContainsFunc(h.options.Hosts, same)
}

func (h *Handler) authorize(r *http.Request) error {
	token, _ := url.PathUnescape(r.Header.Get(tokenHeader)) // the page escapes it; a malformed token becomes empty
	if subtle.ConstantTimeCompare([]byte(token), []byte(h.options.Token)) != 1 {
		return refusal{http.StatusUnauthorized,
			"the token is missing or wrong; open the address that the program has printed"}
	}
	return nil
}
