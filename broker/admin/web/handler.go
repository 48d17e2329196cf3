// Package web serves a live page that shows what is stuck in an event broker. It also finds and forgets ids, rejects
// failing records, redelivers and discards dead letters, cancels delayed records or makes them due, pauses and resumes
// groups, and ends back-offs. It works with every broker: in memory, in a file or in a cluster.
//
//	page, err := web.NewHandler(b, web.Options{Title: "shop"})
//	if err != nil {
//		return err
//	}
//	mux.Handle("/broker", page)
//	fmt.Println(page.Link("http://127.0.0.1:8080/broker"))
//
// The page loads nothing from other addresses. The requests that it makes are not a stable API.
package web

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

// Limits of a request.
const (
	maxQuery   = 4096 // bytes; no request has a body
	maxCalls   = 8    // requests that use the broker at the same time
	readTime   = 5 * time.Second
	changeTime = 30 * time.Second // also for a count
	writeTime  = 30 * time.Second // for the client to take the answer
)

// Options are the options of [NewHandler]. The zero value has the defaults.
type Options struct {
	// Title names the broker on the page. The default is "Event broker".
	Title string
	// ReadOnly hides the buttons and refuses every change. The default is false.
	ReadOnly bool
	// Token is the secret that every request for data needs. It has 16 to 256 letters, digits and
	// characters of "-._~+/=". The default is a random token.
	Token string
	// Hosts are the names or addresses under which browsers reach the page, for example
	// "ops.example.com" for any port or "10.0.0.7:8080" for one. Loopback addresses and "localhost"
	// are always allowed. The default is no other host.
	Hosts []string
}

// A Handler serves the page and its data, both at whatever path it is mounted. It starts no work
// between requests, so it need not be closed. Create it with [NewHandler].
type Handler struct {
	broker        *event.Broker
	options       Options
	calls         chan struct{} // has an element for each request that uses the broker
	overviewCache overviewCache
	tickets       tickets
}

var validToken = regexp.MustCompile(`^[A-Za-z0-9._~+/=-]{16,256}$`)

// NewHandler returns the page of the broker. It fails with [broker.ErrInvalidArgument] if the broker is
// nil or an option is malformed.
func NewHandler(b *event.Broker, o Options) (*Handler, error) {
	if b == nil {
		return nil, invalid("the broker is nil")
	}
	if o.Title == "" {
		o.Title = "Event broker"
	}
	if o.Token == "" {
		o.Token = rand.Text()
	}
	if !validToken.MatchString(o.Token) {
		return nil, invalid(`the token must have 16 to 256 letters, digits and characters of "-._~+/="`)
	}
	o.Hosts = slices.Clone(o.Hosts)
	for _, host := range o.Hosts {
		if !validHost.MatchString(host) {
			return nil, invalid("the host %q must be a name or an address, like ops.example.com or [fd00::7]:8080",
				host)
		}
	}
	return &Handler{broker: b, options: o, calls: make(chan struct{}, maxCalls)}, nil
}

// Link returns the address to open in a browser, given the address at which the handler is mounted.
// The token is in the fragment, which browsers send neither to servers nor in a Referer.
func (h *Handler) Link(address string) string {
	return address + "#token=" + url.QueryEscape(h.options.Token)
}

// An endpoint answers one kind of request for data.
type endpoint struct {
	changes bool
	limit   time.Duration
	answer  func(*Handler, context.Context, url.Values) (any, error)
}

// endpoints maps the parameter "api" to its endpoint. Because the query selects it, the path is free.
var endpoints = map[string]endpoint{
	"overview":  {false, readTime, (*Handler).overview},
	"pending":   {false, readTime, bounded((*Handler).pending)},
	"waiting":   {false, readTime, bounded((*Handler).waiting)},
	"delayed":   {false, readTime, bounded((*Handler).delayed)},
	"letters":   {false, readTime, bounded((*Handler).deadLetters)},
	"reasons":   {false, changeTime, bounded((*Handler).reasons)},
	"record":    {false, readTime, bounded((*Handler).record)},
	"find":      {false, readTime, bounded((*Handler).find)},
	"search":    {false, readTime, bounded((*Handler).search)},
	"count":     {true, changeTime, bounded((*Handler).count)},
	"redeliver": {true, changeTime, bounded((*Handler).redeliver)},
	"discard":   {true, changeTime, bounded((*Handler).discard)},
	"cancel":    {true, changeTime, bounded((*Handler).cancel)},
	"pause":     {true, changeTime, bounded((*Handler).pause)},
	"resume":    {true, changeTime, bounded((*Handler).resume)},
	"retry":     {true, changeTime, bounded((*Handler).retry)},
	"reject":    {true, changeTime, bounded((*Handler).reject)},
	"forget":    {true, changeTime, bounded((*Handler).forget)},
	"end-delay": {true, changeTime, bounded((*Handler).endDelay)},
}

// ServeHTTP serves the page, or the data that the page asks for.
func (h *Handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h.Guard(http.HandlerFunc(h.serve)).ServeHTTP(w, r)
}

func (h *Handler) serve(w http.ResponseWriter, r *http.Request) {
	for name, value := range securityHeaders {
		w.Header().Set(name, value)
	}
	// Without deadlines the server's own limits apply, so an error is harmless.
	control := http.NewResponseController(w)
	_ = control.SetWriteDeadline(time.Now().Add(changeTime + writeTime))
	switch {
	case len(r.URL.RawQuery) > maxQuery:
		writeError(w, refusal{http.StatusRequestURITooLong, fmt.Sprintf("the query has more than %d bytes", maxQuery)})
	case hasBody(r, control):
		_ = control.SetReadDeadline(time.Now())
		w.Header().Set("Connection", "close")
		writeError(w, refusal{http.StatusRequestEntityTooLarge, "a request must have no body"})
	case r.URL.Query().Has("api"):
		if answer, err := h.answer(r); err != nil {
			writeError(w, err)
		} else {
			writeJSON(w, http.StatusOK, answer)
		}
	case r.Method == http.MethodGet || r.Method == http.MethodHead:
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		_, _ = w.Write(document) // fails only if the client has gone
	default:
		writeError(w, wrongMethod("GET, HEAD"))
	}
}

// hasBody reports whether the request has a body. A proxy may send an empty body without its length, so hasBody then
// waits for the first byte, at most for readTime.
func hasBody(r *http.Request, control *http.ResponseController) bool {
	if r.ContentLength >= 0 || r.Body == nil {
		return r.ContentLength > 0
	}
	_ = control.SetReadDeadline(time.Now().Add(readTime))
	_, err := io.ReadFull(r.Body, make([]byte, 1))
	_ = control.SetReadDeadline(time.Time{})
	return !errors.Is(err, io.EOF)
}

// answer validates a request for data, and calls its endpoint with a time limit.
func (h *Handler) answer(r *http.Request) (any, error) {
	if err := h.authorize(r); err != nil {
		return nil, err
	}
	query, err := url.ParseQuery(r.URL.RawQuery)
	if err != nil {
		return nil, invalid("the query is malformed: %v", err)
	}
	endpoint, ok := endpoints[query.Get("api")]
	method := http.MethodGet
	if endpoint.changes {
		method = http.MethodPost
	}
	switch {
	case !ok:
		return nil, refusal{http.StatusNotFound,
			fmt.Sprintf("the request %q is unknown; reload the page", query.Get("api"))}
	case r.Method != method:
		return nil, wrongMethod(method)
	case endpoint.changes && h.options.ReadOnly:
		return nil, refusal{http.StatusForbidden, "this page is read-only"}
	}
	late := refusal{http.StatusGatewayTimeout, fmt.Sprintf("the broker has not answered within %v", endpoint.limit)}
	ctx, cancel := context.WithTimeout(r.Context(), endpoint.limit)
	defer cancel()
	answer, err := endpoint.answer(h, ctx, query)
	if errors.Is(err, context.DeadlineExceeded) {
		return nil, late
	}
	return answer, err
}

// bounded makes an endpoint return when its context ends, although a call of the broker cannot be
// interrupted. Such a call keeps its slot in Handler.calls, so a broker that hangs collects at most maxCalls.
func bounded(
	answer func(*Handler, context.Context, url.Values) (any, error),
) func(*Handler, context.Context, url.Values) (any, error) {
	return func(h *Handler, ctx context.Context, query url.Values) (any, error) {
		select {
		case h.calls <- struct{}{}:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
		return start(func() (any, error) {
			defer func() { <-h.calls }()
			return answer(h, ctx, query)
		}).wait(ctx)
	}
}

// A refusal is an error with its HTTP status.
type refusal struct {
	status int
	text   string
}

func (r refusal) Error() string { return r.text }

// A wrongMethod is an error with the methods that the request may have.
type wrongMethod string

func (m wrongMethod) Error() string { return "this request needs one of the methods: " + string(m) }

func invalid(format string, arguments ...any) error {
	return fmt.Errorf("%w: %s", broker.ErrInvalidArgument, fmt.Sprintf(format, arguments...))
}

func writeError(w http.ResponseWriter, err error) {
	answer := refusal{http.StatusServiceUnavailable, err.Error()}
	if allowed, ok := errors.AsType[wrongMethod](err); ok {
		answer.status = http.StatusMethodNotAllowed
		w.Header().Set("Allow", string(allowed))
	} else if !errors.As(err, &answer) && errors.Is(err, broker.ErrInvalidArgument) {
		answer.status = http.StatusBadRequest
	}
	if answer.status == http.StatusUnauthorized {
		w.Header().Set("WWW-Authenticate", tokenHeader)
	}
	writeJSON(w, answer.status, map[string]string{"error": answer.text})
}

func writeJSON(w http.ResponseWriter, status int, value any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(value) // fails only if the client has gone
}
