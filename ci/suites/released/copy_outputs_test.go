//go:build linux

package released_test

import (
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// listCheckedCopy checks a cluster on three servers, because check names the server only if there are several copies.
func (l outputLister) listCheckedCopy() {
	servers := natstest.New(l.t, 3, natstest.Options{})
	l.create(servers.URL(), "copies")
	l.startUntil(`INFO (ready)`, l.tree.build(l.t, commandFolder), "replica", "--server", servers.URL(), "--name", "copies")
	cluster := servers.URL() + "/copies"
	l.command("copy keys.db", cluster)
	l.command("check --json", cluster) // the flag sets the name apart from the check of a single server
	require.Contains(l.t, l.api, "eventbroker check --json .server", l.tree.name)
}

// listKeyField lists a send that takes the keys from the records.
func (l outputLister) listKeyField() {
	l.createBroker("create keys.db orders billing")
	for _, line := range []string{
		`send keys.db orders {"customer":"ann"} --key-field customer`,
		`send keys.db orders {"customer":7} --key-field customer`,
		`send keys.db orders {"customer":"bob"} --key-field customer`,
		`send keys.db orders {"n":1} --key-field customer`,
		`send keys.db orders {"customer":"bob"} --key-field customer --key k`,
		"peek keys.db orders",
	} {
		l.command(line)
	}
}
