// Proxy is a reverse proxy with TLS and a self-signed certificate, for the tests of the page. It passes the requests
// below the path PREFIX on to the server at HOST:PORT, with their path and their Host. It prints its port, and serves
// until standard input ends.
//
//	proxy PREFIX HOST:PORT
package main

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
)

func main() {
	mux := http.NewServeMux()
	mux.Handle(os.Args[1], httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: os.Args[2]}))
	server := httptest.NewUnstartedServer(mux)
	server.EnableHTTP2 = true
	server.StartTLS()
	fmt.Println(server.Listener.Addr().(*net.TCPAddr).Port)
	_, _ = io.Copy(io.Discard, os.Stdin)
}
