//go:build linux

package released_test

import (
	"net/http"
	"strings"

	"github.com/stretchr/testify/require"
)

// listSearchAndLimits lists the search for an id, and the keys and metrics of a broker with max_bytes.
func (l outputLister) listSearchAndLimits() {
	l.createBroker("create limited.db orders billing --max-bytes 1MB")
	l.command("send limited.db orders first --id a")
	l.command("status limited.db")
	addresses := l.serve("web", "limited.db")
	l.listMonitor("web with a limit", addresses["metrics"])
	require.Contains(l.t, l.api, "web with a limit GET /metrics eventbroker_max_bytes", l.tree.name)
	page, token, _ := strings.Cut(addresses["page"], "#token=")
	l.request("web GET /?api=search", http.MethodGet, page+"?api=search&id=a", token)
}

// listClusterSalvage checks and salvages a new cluster.
func (l outputLister) listClusterSalvage() {
	program := l.tree.build(l.t, commandFolder)
	l.create(l.servers.URL(), "mails")
	l.startUntil(`INFO (ready)`, program, "replica", "--server", l.servers.URL(), "--name", "mails")
	cluster := l.servers.URL() + "/mails"
	l.command("copy limited.db", cluster)
	l.command("check", cluster)
	l.command("salvage", cluster, "mails.db")
	require.Contains(l.t, l.api["eventbroker check"], "exit code 0", l.tree.name)
	require.Contains(l.t, l.api["eventbroker salvage"], "exit code 0", l.tree.name)
}
