//go:build linux

package released_test

import (
	"net/http"
	"strings"

	"github.com/stretchr/testify/require"
)

// listOperations lists the commands, the routes and the metrics for ids, pauses and a history.
func (l outputLister) listOperations() {
	l.createBroker("create past.db orders billing --partitions 1 --order partition --id-window 2h --retain 7d --retain-bytes 1MB")
	for _, line := range []string{
		"create past.db orders audit --order partition",
		"create past.db orders --id-window 3h",
		"send past.db orders first --id a --key k",
		"send past.db orders again --id a",
		`send past.db orders {"n":1} --id-field n`,
		`send past.db orders {"n":2} --id-field n`,
		`send past.db orders {"n":1} --id-field n`,
		`send past.db orders {"n":3} --id-field n`,
		`send past.db orders {"m":4} --id-field n`,
		"send past.db orders later --id b --delay 1h",
		"send past.db orders moved --id b --delay 2h --latest",
		"send past.db orders later --id c --delay 3h",
		"send past.db orders later --id d --delay 4h",
		"cancel past.db orders -- c unknown",
		"delayed past.db orders",
		"seek past.db orders billing --to end",
		"seek past.db orders audit --to end",
		"seek past.db orders audit --to 1h",
		"create past.db orders report --start oldest --order partition",
		"retain past.db orders",
		"retain past.db orders --for 8d --max-bytes 2MB",
		"peek past.db orders --since 1h",
		"pause past.db orders billing",
		"pause past.db orders report",
		"resume past.db orders report",
		"status past.db --all",
		"backup past.db second.backup",
		"check second.backup",
		"restore second.backup wider.db --partitions 3",
		"retain wider.db orders --off",
		"delete wider.db orders --whole-topic",
	} {
		l.command(line)
	}

	addresses := l.serve("web", "past.db")
	l.listMonitor("web with a history", addresses["metrics"])
	page, token, _ := strings.Cut(addresses["page"], "#token=")
	ask := func(method, route string) {
		l.request("web with a history "+method+" /?api="+route, method, page+"?topic=orders&group=billing&api="+route, token)
	}
	ask(http.MethodGet, "overview")
	ask(http.MethodGet, "delayed")
	for _, route := range []string{"cancel&id=d", "resume", "pause", "retry", "retry&partition=0&offset=0"} {
		ask(http.MethodPost, route)
	}
}

// listDamage lists what the commands say about samples, after it has damaged the texts of some records.
func (l outputLister) listDamage() {
	sample := func(name string) string { return unpackSample(l.t, "testdata/file-5/"+name+".db.gz") }
	damage := func(content string, texts ...string) string {
		for _, text := range texts {
			require.Contains(l.t, content, text)
			content = strings.ReplaceAll(content, text, strings.ToUpper(text))
		}
		return content
	}
	l.write("quarantined.db", sample("damaged-closed"))
	l.write("blocks.db", damage(sample("closed"), "of aabacbd", "of abab", "order 3"))
	l.write("journal.db", damage(sample("killed"), "of fabfgh"))
	l.write("sound.db", sample("closed"))
	for _, line := range []string{
		"status quarantined.db --check",
		"check quarantined.db",
		"salvage quarantined.db salvaged.db",
		"check blocks.db",
		"check journal.db",
		"check sound.db",
		"retry sound.db fees work --partition 0 --offset 0",
		"retry sound.db fees work",
	} {
		l.command(line)
	}
}
