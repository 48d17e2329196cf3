package main

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"path/filepath"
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

// startWeb runs the command until the test ends, and returns the addresses that it prints.
func startWeb(t *testing.T, flags ...string) (printed struct{ Page, Metrics, Health string }) {
	args := append([]string{"web", webFile(t), "--json"}, flags...)
	reader, writer := io.Pipe()
	ctx, cancel := context.WithCancel(t.Context())
	var log strings.Builder
	code := make(chan int, 1)
	go func() {
		code <- (&app{out: writer, err: &log}).execute(ctx, args)
		_ = writer.Close()
	}()
	t.Cleanup(func() {
		cancel()
		assert.Zero(t, <-code)
		assert.Empty(t, log.String())
	})
	require.NoError(t, json.NewDecoder(reader).Decode(&printed))
	return printed
}

// webStatus returns the status of a request. An empty host is that of the address.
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
	const token = "0123456789abcdef"
	t.Setenv(tokenVariable, token)
	printed := startWeb(t, "--read-only", "--host", "ops.test", "--metrics-listen", "127.0.0.1:0")
	page, _, _ := strings.Cut(printed.Page, "#")
	assert.Equal(t, http.StatusOK, webStatus(t, "GET", page+"?api=overview", token, "ops.test"))
	assert.Equal(t, http.StatusForbidden, webStatus(t, "POST", page+"?api=discard", token, ""))
	assert.Equal(t, http.StatusNotFound, webStatus(t, "GET", page+"metrics", "", ""))
	assert.Equal(t, http.StatusOK, webStatus(t, "GET", printed.Metrics, "", "other.test"))
	assert.Equal(t, http.StatusNotFound, webStatus(t, "GET", strings.TrimSuffix(printed.Metrics, "metrics"), "", ""))
}

func TestWeb_BadFlags(t *testing.T) {
	for flag, want := range map[string]string{
		"--listen=":               "--listen must look like HOST:PORT",
		"--metrics-listen=9464":   "--metrics-listen must look like HOST:PORT",
		"--host=https://ops.test": "must be a name or an address",
	} {
		var log strings.Builder
		assert.Equal(t, exitUsage,
			(&app{out: io.Discard, err: &log}).execute(t.Context(), []string{"web", webFile(t), flag}))
		assert.Contains(t, log.String(), want)
	}
}
