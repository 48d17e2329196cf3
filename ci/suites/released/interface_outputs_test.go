//go:build linux

package released_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Compares what scripts read: the JSON and the exit codes of eventbroker, and the routes and the
// metrics of eventbroker and of the replica. Each version works on its own file and cluster.
func TestInterface_Outputs(t *testing.T) {
	t.Parallel()
	last := lastRelease(t)
	released := listOutputs(t, last)
	released.checkAllKeysAreListed()
	if err := released.api.keptIn(listOutputs(t, todaysTree(t)).api); err != nil {
		t.Errorf("since the release %s:\n%v", last.name, err)
	}
}

func listOutputs(t *testing.T, tr tree) outputLister {
	l := outputLister{newClusterRig(t), tr, t.TempDir(), api{}}
	l.startShop()
	l.listPage()
	l.listMonitor("metrics", l.serve("metrics", shopFile)["metrics"])
	l.listFileCommands()
	l.listCluster()
	l.listOperations()
	l.listDamage()
	l.listRecordCommands()
	l.listRejections()
	l.listReplicaCommand()
	l.listSearchAndLimits()
	l.listClusterSalvage()
	l.listKeyField()
	l.listCheckedCopy()
	return l
}

// An outputLister runs the programs of one version, and collects the api of their outputs.
type outputLister struct {
	*clusterRig
	tree   tree
	folder string // in which the commands run
	api    api
}

const shopFile = "shop.db"

func (l outputLister) startShop() {
	program := l.tree.buildAlone(l.t, todaysTree(l.t).path("ci/suites/released/testdata/shop/main.go"))
	l.startUntil(`(ready)`, program, filepath.Join(l.folder, shopFile))
}

// startUntil starts a program, waits until its output matches the pattern, and returns the pattern's group.
func (l outputLister) startUntil(pattern string, args ...string) string {
	p := l.start(args...)
	var found []string
	l.await(pattern, func() bool {
		require.True(l.t, p.Running())
		found = submatches(pattern, p.WholeOutput())
		return len(found) > 0
	})
	return found[0]
}

// command runs eventbroker with the words of the line and then the further words, which are no part of its name.
func (l outputLister) command(line string, further ...string) {
	args := slices.Concat([]string{"--json", "--yes", "--timeout=2m"}, strings.Fields(line), further)
	c := l.tree.command(l.t, l.tree.build(l.t, commandFolder), args...)
	c.Dir = l.folder
	c.Env = append(c.Env, "EVENTBROKER_TEST_FILE=roomy") // a nearly full disk would fail status --check
	output, err := standardOutput(c)
	if _, exited := errors.AsType[*exec.ExitError](err); !exited {
		require.NoError(l.t, err)
	}
	name := "eventbroker " + line
	l.api.add(name, fmt.Sprint("exit code ", c.ProcessState.ExitCode()))
	for value := range strings.Lines(output) {
		addJSON(l.t, l.api, name, value)
	}
	if err != nil {
		l.t.Log(err)
	}
}

// lastWithLikeAt is the last release whose command creates a broker only with a flag.
const lastWithLikeAt = "a5c96e7"

// createBroker runs a command create whose broker is missing.
func (l outputLister) createBroker(line string) {
	if l.tree.name == lastWithLikeAt {
		l.command(line, "--like-at")
	} else {
		l.command(line)
	}
}

func (l outputLister) listFileCommands() {
	for _, line := range []string{
		"version",
		"status shop.db",
		"status shop.db orders billing --check",
		"status shop.db unknown",
		"peek shop.db orders",
		"peek shop.db mails",
		"peek shop.db orders billing --pending",
		"dead-letters shop.db orders billing",
		"dead-letters shop.db orders billing --count",
		"backup shop.db shop.backup",
		"restore shop.backup restored.db",
		"copy restored.db copied.db --capacity 20",
		"redeliver shop.db orders billing --number 6",
		"discard shop.db orders billing --all",
		"send shop.db mails first --key k",
		"send shop.db mails second --key k",
		"send shop.db mails later --delay 1h --partition 1",
		"send shop.db orders full",
		"seek shop.db orders audit --to end",
		"delete shop.db orders --group audit",
		"delete shop.db mails --whole-topic",
	} {
		l.command(line)
	}
	l.createBroker("create new.db orders billing --partitions 2 --order partition")
	l.command("status new.db --check")
}

func (l outputLister) write(name, content string) {
	require.NoError(l.t, os.WriteFile(filepath.Join(l.folder, name), []byte(content), 0o600))
}

func (l outputLister) create(url, name string) {
	l.tree.run(l.t, l.tree.build(l.t, replicaFolder), "--server", url, "--name", name, "--create")
}

// listCluster restores a backup that has both brokers.
func (l outputLister) listCluster() {
	l.create(l.servers.URL(), "shop")
	address := l.startUntil(`(?s)address=(\S+).*INFO ready`,
		l.tree.build(l.t, replicaFolder), "--server", l.servers.URL(), "--name", "shop", "--listen", "127.0.0.1:0")
	l.write("sample.backup", todaysTree(l.t).read(l.t, "ci/suites/released/testdata/a94940a/cluster/level-4.backup"))
	cluster := l.servers.URL() + "/shop"
	l.command("restore sample.backup", cluster)
	l.command("backup", cluster, "cluster.backup")
	l.listMonitor("eventbroker-replica", "http://"+address+"/metrics")
}

// serve starts a command that listens, and returns the addresses that it prints.
func (l outputLister) serve(command, file string) (addresses map[string]string) {
	printed := l.startUntil(`(?m)^(\{.*\})\n`,
		l.tree.build(l.t, commandFolder), command, filepath.Join(l.folder, file), "--json", "--timeout=2m", "--listen=127.0.0.1:0")
	addJSON(l.t, l.api, "eventbroker "+command, printed)
	require.NoError(l.t, json.Unmarshal([]byte(printed), &addresses))
	return addresses
}

func (l outputLister) send(method, address, token string) (status int, kind, text string) {
	request, err := http.NewRequestWithContext(l.t.Context(), method, address, nil)
	require.NoError(l.t, err)
	request.Header.Set("Eventbroker-Token", token)
	answer, err := http.DefaultClient.Do(request)
	require.NoError(l.t, err)
	body, err := io.ReadAll(answer.Body)
	require.NoError(l.t, errors.Join(err, answer.Body.Close()))
	kind, _, _ = strings.Cut(answer.Header.Get("Content-Type"), ";")
	return answer.StatusCode, kind, string(body)
}

// request adds the status and the type of an answer, and its keys if it is JSON. It returns the body.
// It repeats a GET that has met a time limit of the program.
func (l outputLister) request(name, method, address, token string) (body string) {
	var status int
	var kind string
	l.await(name, func() bool {
		status, kind, body = l.send(method, address, token)
		late := status >= http.StatusServiceUnavailable || strings.Contains(body, "\neventbroker_up 0")
		return method != http.MethodGet || !late
	})
	l.api.add(name, fmt.Sprint("status ", status, " with ", kind))
	if kind == "application/json" {
		addJSON(l.t, l.api, name, body)
	}
	return body
}

func (l outputLister) listMonitor(program, metricsURL string) {
	health := program + " GET /healthz"
	l.api.add(health, l.request(health, http.MethodGet, strings.TrimSuffix(metricsURL, "/metrics")+"/healthz", ""))
	metrics := program + " GET /metrics"
	addMetrics(l.api, metrics, l.request(metrics, http.MethodGet, metricsURL, ""))
	require.Contains(l.t, l.api, metrics+" eventbroker_group_lag_records", l.tree.name)
}

func (l outputLister) listPage() {
	addresses := l.serve("web", shopFile)
	l.listMonitor("web", addresses["metrics"])
	page, token, _ := strings.Cut(addresses["page"], "#token=")
	l.request("web GET /", http.MethodGet, page, "")
	l.request("web GET /?api=overview without the token", http.MethodGet, page+"?api=overview", "")
	ask := func(method, route, more string) string {
		return l.request("web "+method+" /?api="+route, method, page+"?api="+route+"&topic=orders&group=billing"+more, token)
	}
	for _, route := range []string{"overview", "pending", "waiting", "letters"} {
		ask(http.MethodGet, route, "")
	}
	var counted struct{ Ticket string }
	require.NoError(l.t, json.Unmarshal([]byte(ask(http.MethodPost, "count", "&reason=none")), &counted))
	ask(http.MethodPost, "redeliver", "&ticket="+url.QueryEscape(counted.Ticket))
	ask(http.MethodPost, "discard", "&delivery=5")
}

// checkAllKeysAreListed fails if the source has a key that no output has shown, because that key could change unnoticed.
func (l outputLister) checkAllKeysAreListed() {
	var listed []string
	for name := range l.api {
		listed = append(listed, name[strings.LastIndex(name, ".")+1:])
	}
	for _, folder := range []string{commandFolder, "broker/admin", "broker/internal/remote"} {
		require.NoError(l.t, fs.WalkDir(os.DirFS(l.tree.root), folder, func(path string, _ fs.DirEntry, err error) error {
			if strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go") {
				for _, key := range submatches(`json:"(\w+)`, l.tree.read(l.t, path)) {
					assert.True(l.t, slices.Contains(listed, key), "no output of %s has the key %s of %s", l.tree.name, key, path)
				}
			}
			return err
		}))
	}
}
