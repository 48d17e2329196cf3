//go:build linux

package released_test

import (
	"net/http"
	"path/filepath"
	"strings"
)

// listRecordCommands lists the commands and the flags for single records, for input files and for a repair's scope.
func (l outputLister) listRecordCommands() {
	l.write("lines.txt", "heading\ncaf\xe9\ntea\n")
	l.createBroker("create ids.db orders billing")
	for _, line := range []string{
		"create ids.db orders audit --order key",
		"send ids.db orders --file lines.txt --encoding windows-1252 --from-line 2",
		"send ids.db orders --file lines.txt --encoding windows-1252 --whole --id a",
		"send ids.db orders --file missing.txt",
		"send ids.db orders again --id a --latest",
		`send ids.db orders {"n":1} --id-field n --delay 1h`,
		`send ids.db orders {"n":2} --id-field n --delay 1h`,
		`send ids.db orders {"n":3} --id-field n --delay 1h`,
		`send ids.db orders {"n":4} --id-field n --delay 1h`,
		"find ids.db orders a",
		"find ids.db orders 1",
		"find ids.db orders unknown",
		"cancel ids.db orders 2 --keep-id",
		"find ids.db orders 2",
		"end-delay ids.db orders -- 3 unknown",
		"end-delay ids.db orders --all",
		"forget ids.db orders -- a unknown",
		"peek ids.db orders --until 2100-01-01T00:00:00Z",
		"status ids.db",
		"delete ids.db orders --group audit",
		"delete ids.db orders --whole-topic",
	} {
		l.command(line)
	}
	l.write("cut.db", unpackSample(l.t, "testdata/file-6/closed.db.gz"))
	l.command("status cut.db clicks")
}

// listRejections repairs a group whose window is full of failing records, with the command and with the page.
func (l outputLister) listRejections() {
	program := l.tree.buildAlone(l.t, todaysTree(l.t).path("ci/suites/released/testdata/window/main.go"))
	l.startUntil(`(ready)`, program, filepath.Join(l.folder, "window.db"))
	for _, line := range []string{
		"status window.db --check",
		"peek window.db orders billing --pending",
		"find window.db orders 0",
		"reject window.db orders billing --id 1",
		"reject window.db orders billing --id unknown",
		"reject window.db orders billing --partition 0 --offset 2",
		"find window.db orders 1",
		"redeliver window.db orders billing --number 5",
		"discard window.db orders billing --all",
		`send window.db mails {"n":1} --id-field n --delay 1h`,
		`send window.db mails {"n":2} --id-field n --delay 1h`,
		`send window.db mails {"n":3} --id-field n --delay 1h`,
	} {
		l.command(line)
	}

	page, token, _ := strings.Cut(l.serve("web", "window.db")["page"], "#token=")
	ask := func(method, route string) {
		l.request("web "+method+" /?api="+route, method, page+"?api="+route, token)
	}
	ask(http.MethodPost, "reject&topic=orders&group=billing&partition=0&offset=3")
	ask(http.MethodGet, "find&topic=orders&id=3")
	for _, route := range []string{"cancel&id=1&keep_id=true", "forget&id=1", "end-delay&id=2", "end-delay&all=true"} {
		ask(http.MethodPost, route+"&topic=mails")
	}
}

// listReplicaCommand lists the routes and the metrics of a second replica for the cluster of [outputLister.listCluster].
func (l outputLister) listReplicaCommand() {
	address := l.startUntil(`(?s)address=(\S+).*INFO ready`,
		l.tree.build(l.t, commandFolder), "replica", "--server", l.servers.URL(), "--name", "shop", "--listen", "127.0.0.1:0")
	l.listMonitor("eventbroker replica", "http://"+address+"/metrics")
}
