package main

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/file"
)

func webFile(t *testing.T) string {
	path := filepath.Join(t.TempDir(), "orders.db")
	b, err := file.Open(path, file.Options{})
	require.NoError(t, err)
	require.NoError(t, b.Close())
	return path
}

// addresses are what the commands web and metrics print.
type addresses struct{ Page, Metrics, Health string }

// startWeb runs the command web until the test ends.
func startWeb(t *testing.T, flags ...string) addresses {
	printed, log := startServer(t, append([]string{"web", webFile(t)}, flags...)...)
	t.Cleanup(func() { assert.Empty(t, log) })
	return printed
}

// A chanWriter passes on each write.
type chanWriter chan string

func (w chanWriter) Write(p []byte) (int, error) {
	w <- string(p)
	return len(p), nil
}

// startServer runs a command until the test ends.
func startServer(t *testing.T, args ...string) (printed addresses, log chanWriter) {
	reader, writer := io.Pipe()
	ctx, cancel := context.WithCancel(context.WithoutCancel(t.Context()))
	log = make(chanWriter, 100)
	code := make(chan int, 1)
	go func() {
		code <- (&app{out: writer, err: log}).execute(ctx, append(args, "--json"))
		_ = writer.Close()
	}()
	t.Cleanup(func() {
		cancel()
		assert.Zero(t, <-code)
	})
	require.NoError(t, json.NewDecoder(reader).Decode(&printed))
	return printed, log
}

// webStatus returns the status of a request. If host is empty, it uses the address's host.
func webStatus(t *testing.T, method, address, token, host string) int {
	request, err := http.NewRequestWithContext(t.Context(), method, address, nil)
	require.NoError(t, err)
	request.Header.Set("Eventbroker-Token", token)
	request.Host = host
	request.Close = true
	response, err := http.DefaultClient.Do(request)
	require.NoError(t, err)
	require.NoError(t, response.Body.Close())
	return response.StatusCode
}

func TestWeb_Defaults(t *testing.T) {
	t.Setenv(tokenVariable, "")
	printed := startWeb(t)
	require.Regexp(t, `^http://127\.0\.0\.1:\d+/#token=\w{26}$`, printed.Page)
	page, token, _ := strings.Cut(printed.Page, "#token=")
	assert.Equal(t, http.StatusOK, webStatus(t, "GET", page+"?api=overview", token, ""))
	assert.Equal(t, http.StatusUnauthorized, webStatus(t, "GET", page+"?api=overview", "", ""))
	for _, address := range []string{page, printed.Metrics, printed.Health} {
		assert.Equal(t, http.StatusOK, webStatus(t, "GET", address, "", ""), address)
		assert.Equal(t, http.StatusForbidden, webStatus(t, "GET", address, "", "other.test"), address)
	}
}

func TestWeb_Flags(t *testing.T) {
	const token = "0123456789+/abc="
	t.Setenv(tokenVariable, token+"\n")
	printed := startWeb(t, "--read-only", "--host", "ops.test", "--metrics-listen", "127.0.0.1:0")
	page, escaped, _ := strings.Cut(printed.Page, "#token=")
	assert.Equal(t, "0123456789%2B%2Fabc%3D", escaped)
	assert.Equal(t, http.StatusOK, webStatus(t, "GET", page+"?api=overview", escaped, ""))
	assert.Equal(t, http.StatusOK, webStatus(t, "GET", page+"?api=overview", token, "ops.test"))
	assert.Equal(t, http.StatusForbidden, webStatus(t, "POST", page+"?api=discard", token, ""))
	assert.Equal(t, http.StatusNotFound, webStatus(t, "GET", page+"metrics", "", ""))
	assert.Equal(t, http.StatusOK, webStatus(t, "GET", printed.Metrics, "", "other.test"))
	assert.Equal(t, http.StatusNotFound, webStatus(t, "GET", strings.TrimSuffix(printed.Metrics, "metrics"), "", ""))
}

func TestWeb_BehindAProxyThatKeepsItsPrefix(t *testing.T) {
	root, token, _ := strings.Cut(startWeb(t, "--host", "ops.test").Page, "#token=")
	page := root + "ops/queue/"
	assert.Equal(t, http.StatusOK, webStatus(t, "GET", page, "", "ops.test"))
	assert.Equal(t, http.StatusOK, webStatus(t, "GET", page+"?api=overview", token, "ops.test"))
	assert.Equal(t, http.StatusUnauthorized, webStatus(t, "GET", page+"?api=overview", "", "ops.test"))
	assert.Equal(t, http.StatusForbidden, webStatus(t, "GET", page, "", "other.test"))
	for _, path := range []string{"ops/queue", "ops/queue/healthz", "health", "healthz/", "metrics/"} {
		assert.Equal(t, http.StatusNotFound, webStatus(t, "GET", root+path, "", ""), path)
	}

	request, err := http.NewRequestWithContext(t.Context(), "GET", page+"?api=overview", nil)
	require.NoError(t, err)
	request.Header.Set("Eventbroker-Token", token)
	request.Header.Set("Origin", "https://other.test")
	request.Close = true
	response, err := http.DefaultClient.Do(request)
	require.NoError(t, err)
	require.NoError(t, response.Body.Close())
	assert.Equal(t, http.StatusForbidden, response.StatusCode)
}

func TestWeb_BadFlags(t *testing.T) {
	for flag, want := range map[string]string{
		"--listen=":               "--listen is empty",
		"--listen=127.0.0.1:":     "must look like HOST:PORT",
		"--listen=:0":             "write 127.0.0.1:0 for this machine",
		"--metrics-listen=9464":   "must look like HOST:PORT",
		"--host=https://ops.test": "must be a name or an address",
	} {
		r := run(t, "web", webFile(t), flag)
		assert.Equal(t, exitUsage, r.code)
		assert.Contains(t, r.err, want)
	}
	t.Setenv(tokenVariable, "short")
	assert.Contains(t, run(t, "web", webFile(t)).err, "$EVENTBROKER_WEB_TOKEN must have")
}

func TestServersFollowARestore(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("an open file cannot be moved")
	}
	for _, command := range []string{"web", "metrics"} {
		t.Run(command, func(t *testing.T) {
			t.Parallel()
			f := &fixture{home: webFile(t)}
			if command == "web" {
				other, err := file.Open(f.home, file.Options{}) // so that the command connects
				require.NoError(t, err)
				t.Cleanup(func() { assert.NoError(t, other.Close()) })
			}
			printed, log := startServer(t, command, f.home, "--listen", "127.0.0.1:0")
			ok(t, "backup", f.home, f.home+".backup")
			require.NoError(t, os.Rename(f.home, f.home+".old"))
			assert.Contains(t, <-log, "warning: cannot read the broker")
			assert.Equal(t, http.StatusServiceUnavailable, webStatus(t, "GET", printed.Health, "", ""))
			ok(t, "restore", f.home+".backup", f.home)
			assert.Contains(t, <-log, "can be read again")
			assert.Equal(t, http.StatusOK, webStatus(t, "GET", printed.Health, "", ""))
			if page, token, isWeb := strings.Cut(printed.Page, "#token="); isWeb {
				assert.Equal(t, http.StatusOK, webStatus(t, "GET", page+"?api=overview", token, ""))
			}
		})
	}
}
