package metrics

import (
	"errors"
	"io"
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

// maxRequests is how many requests each path serves at once.
const maxRequests = 8

// Handler serves the paths /metrics and /healthz, without authentication. The metrics come from [NewCollector]
// and the other collectors; Handler panics if their names collide.
//
// /healthz has the status 200 if healthy returns nil within 5 seconds, and otherwise 503. If healthy
// is nil, inspect must succeed instead. No answer contains the text of an error.
//
// Each path serves 8 requests at once, for at most 10 seconds each; further requests get the status 429.
func Handler(
	inspect func() (map[string]event.TopicStatus, error), healthy func() error, others ...prometheus.Collector,
) http.Handler {
	inspect = share(inspect)
	registry := prometheus.NewRegistry()
	registry.MustRegister(collector{inspect})
	registry.MustRegister(others...)
	check := inspect // not shared again, because a request would then get the timeout of an earlier request
	if healthy != nil {
		check = share(func() (map[string]event.TopicStatus, error) { return nil, healthy() })
	}
	mux := http.NewServeMux()
	mux.Handle("GET /metrics",
		limit(promhttp.HandlerFor(registry, promhttp.HandlerOpts{ErrorHandling: promhttp.ContinueOnError})))
	mux.Handle("GET /healthz", limit(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if _, err := check(); err != nil {
			http.Error(w, describe(err), http.StatusServiceUnavailable)
			return
		}
		_, _ = io.WriteString(w, "ok\n") // fails if the client has gone
	})))
	return mux
}

// describe returns only the kind of an error, because its text may have paths, addresses and users.
func describe(err error) string {
	for _, kind := range []error{broker.ErrDamaged, broker.ErrUnreachable, broker.ErrTimedOut, broker.ErrClosed} {
		if errors.Is(err, kind) {
			return "unhealthy: " + kind.Error()
		}
	}
	return "unhealthy"
}

func limit(next http.Handler) http.Handler {
	running := make(chan struct{}, maxRequests)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		select {
		case running <- struct{}{}:
			defer func() { <-running }()
		default:
			http.Error(w, "too many requests at once", http.StatusTooManyRequests)
			return
		}
		// A client that does not read must not keep its slot in running. Only a wrapped writer may refuse deadlines.
		_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(2 * callTimeout))
		w.Header().Set("Cache-Control", "no-store")
		next.ServeHTTP(w, r)
	})
}
