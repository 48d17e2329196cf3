package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"net"
	"net/http"
	"os"
	"path"
	"strings"
	"sync"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/admin/web"
	"github.com/eventbroker/eventbroker/broker/event"
)

// tokenVariable names the environment variable with the token. The token has no flag, because other users of the
// machine can read the arguments of a process.
const tokenVariable = "EVENTBROKER_WEB_TOKEN"

func (a *app) webCommand() *cobra.Command {
	var address, metricsAddress string
	var options web.Options
	cmd := &cobra.Command{
		Use:   "web BROKER",
		Short: "serve the live page, which shows what is stuck",
		Long: `web serves the live page with the problems, topics, groups and dead letters, until
SIGTERM or Ctrl-C. It can find an id, and has buttons for pause, resume, retry,
reject, redeliver, discard, end-delay, cancel and forget. "Freeze page" only stops
the updates in your tab.

Open the address that web prints. Its token gives access to the records, so keep
it secret. The token is random, unless $` + tokenVariable + ` sets it to
16 to 256 letters, digits and characters of -._~+/=. It reaches no access log, and
stays in the browser's local storage.

The live page has no TLS. From another machine, use an SSH tunnel or a proxy with TLS.
/metrics and /healthz need no token. With --metrics-listen, they need no --host either.`,
		Example: `  eventbroker web orders.db
  eventbroker web orders.db --read-only
  eventbroker web orders.db --listen 127.0.0.1:8080 --host ops.example.com
  eventbroker web orders.db --metrics-listen :9464`,
		GroupID: groupInspect,
		RunE: func(cmd *cobra.Command, args []string) error {
			if strings.HasPrefix(address, ":") { // a habit from other servers, or an empty variable
				return usagef("--listen needs a host, because the page has no TLS; write 127.0.0.1%s for this "+
					"machine, or 0.0.0.0%[1]s for other machines, too", address)
			}
			options.Token = cmp.Or(strings.TrimSpace(os.Getenv(tokenVariable)), rand.Text())
			return a.withConnection(cmd.Context(), args[0], func(c *connection) error {
				options.Title = c.home.String()
				return a.serveWeb(cmd.Context(), c, options, address, metricsAddress)
			})
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&address, "listen", "127.0.0.1:0", "listen on this `HOST:PORT`; port 0 is any free port")
	flags.BoolVar(&options.ReadOnly, "read-only", false, "forbid all changes")
	flags.StringSliceVar(&options.Hosts, "host", nil, "also answer browsers that ask for this `NAME`; may be repeated")
	flags.StringVar(&metricsAddress, "metrics-listen", "", "serve /metrics and /healthz on this `HOST:PORT` instead")
	return cmd
}

// serveWeb serves the page and the metrics until ctx ends or a listener fails.
func (a *app) serveWeb(ctx context.Context, c *connection, options web.Options, address, metricsAddress string) error {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	defer listener.Close() //nolint:errcheck // serve may have closed it
	host := browserHost(address, listener)
	options.Hosts = append(options.Hosts, host)
	page, err := web.NewHandler(c.current.Load(), options)
	if err != nil {
		return reworded{err, strings.Replace(err.Error(), "the token", "$"+tokenVariable, 1)}
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	mux := http.NewServeMux()
	monitor := metricsHandler(c)
	metricsHost := host
	mux.Handle("/", underAnyPrefix(currentPage(c, options)))
	metricsEnd := make(chan error, 1)
	if metricsAddress == "" {
		mux.Handle("/metrics", page.Guard(monitor))
		mux.Handle("/healthz", page.Guard(monitor))
		metricsEnd <- nil
	} else {
		own, err := net.Listen("tcp", metricsAddress)
		if err != nil {
			return err
		}
		metricsHost = browserHost(metricsAddress, own)
		go func() {
			defer cancel()
			metricsEnd <- a.serve(ctx, own, monitor)
		}()
	}
	if !listener.Addr().(*net.TCPAddr).IP.IsLoopback() {
		fmt.Fprintln(a.err, "Warning: other machines can reach this page, and it has no TLS. "+
			"It refuses names that --host does not list.")
	}
	link := page.Link("http://" + host + "/")
	monitorURL := "http://" + metricsHost
	a.report(map[string]string{"page": link, "metrics": monitorURL + "/metrics", "health": monitorURL + "/healthz"},
		"Open %s\nServing %s/metrics and %[2]s/healthz. Ctrl-C stops.", link, monitorURL)
	err = a.serve(ctx, listener, mux)
	cancel()
	return cmp.Or(err, <-metricsEnd)
}

// underAnyPrefix serves the page at each path that ends with a slash, because a proxy may keep its prefix in the path.
// Other paths fail, so that a health check with a wrong path does not pass.
func underAnyPrefix(page http.Handler) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		name := path.Base(r.URL.Path)
		if !strings.HasSuffix(r.URL.Path, "/") || name == "metrics" || name == "healthz" {
			http.Error(w, "Not found. The address of the live page ends with a slash. "+
				"/metrics and /healthz are at the addresses that the command has printed.", http.StatusNotFound)
			return
		}
		page.ServeHTTP(w, r)
	}
}

// currentPage serves the page of the connection's current broker. The options must be valid.
func currentPage(c *connection, options web.Options) http.HandlerFunc {
	var mu sync.Mutex // guards b and page
	var b *event.Broker
	var page *web.Handler
	return func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		if current := c.current.Load(); current != b {
			b = current
			page, _ = web.NewHandler(b, options)
		}
		handler := page
		mu.Unlock()
		handler.ServeHTTP(w, r)
	}
}

// browserHost returns HOST:PORT under which a browser on this machine reaches the listener.
func browserHost(address string, listener net.Listener) string {
	host, _, _ := net.SplitHostPort(address)
	_, port, _ := net.SplitHostPort(listener.Addr().String())
	if host == "" || net.ParseIP(host).IsUnspecified() {
		host = "localhost"
	}
	return net.JoinHostPort(host, port)
}
