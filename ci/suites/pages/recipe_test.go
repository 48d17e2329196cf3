package pages_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A recipe is a program of recipes.md. All its runs share a folder, as after a restart.
type recipe struct {
	t      *testing.T
	folder string
	text   string
}

// findRecipe returns the first recipe that contains the text.
func findRecipe(t *testing.T, text string) recipe {
	libraryFolder(t)
	all := programs(t, "python")
	i := slices.IndexFunc(all, func(p program) bool {
		return strings.HasPrefix(p.where, "broker/docs/recipes.md:") && strings.Contains(p.text, text)
	})
	require.GreaterOrEqual(t, i, 0, "no recipe contains %q", text)
	return recipe{t: t, folder: t.TempDir(), text: all[i].text}
}

// with returns the recipe with a replacement for a text that occurs once.
func (r recipe) with(text, replacement string) recipe {
	require.Equal(r.t, 1, strings.Count(r.text, text), text)
	r.text = strings.Replace(r.text, text, replacement, 1)
	return r
}

// untilIdle returns the recipe with a run that ends when the topic has no record that is due.
func (r recipe) untilIdle(topic string) recipe {
	return r.with("from eventbroker import EventBroker, run\n", `import time
from eventbroker import EventBroker
def run(service, topic="`+topic+`"):
    while any(r.due * 1e9 < time.time_ns() for r in broker.delayed(topic)) or broker.inspect(topic).groups[0].lag:
        time.sleep(0.001)
    service.stop()
`)
}

func (r recipe) python(text string) call {
	c := command(r.t, python(), "-c", text)
	c.Dir = r.folder
	return c
}

func (r recipe) run() string { return r.python(r.text).prints(r.t) }

// killAfter runs the recipe until SIGKILL ends it after the first line that contains the text.
func (r recipe) killAfter(text string) {
	line := regexp.MustCompile(`(?m)^( *).*` + regexp.QuoteMeta(text) + `.*\n`).FindStringSubmatch(r.text)
	require.NotNil(r.t, line, text)
	killed := r.with(line[0], line[0]+line[1]+"os.kill(os.getpid(), 9)\n")
	require.ErrorContains(r.t, r.python("import os\n"+killed.text).quietly(), "signal: killed")
}

// evaluate returns the value of an expression, in which b is the broker in the file.
func (r recipe) evaluate(file, expression string) string {
	_, err := os.Stat(filepath.Join(r.folder, file))
	require.NoError(r.t, err)
	text := "import eventbroker\nb = eventbroker.EventBroker.at('" + file + "')\nprint(" + expression + ")"
	return strings.TrimSpace(r.python(text).prints(r.t))
}

const waitingOrders = "[o.payload for o in b.peek('orders', 'billing', 0)]"

func TestRecipes_OutboxSendsOnceAfterAKill(t *testing.T) {
	t.Parallel()
	sentAfterKill := func(r recipe, line string) string {
		r.killAfter(line)
		r.with(`db.execute("INSERT INTO outbox VALUES (?, 'a book')", [str(uuid.uuid4())])`, "pass").run()
		return r.evaluate("orders.db", waitingOrders)
	}
	for line, want := range map[string]string{
		"INSERT INTO":    "[]",
		"broker.create(": "['a book']",
		"broker.send(":   "['a book']",
		"DELETE FROM":    "['a book']", // before its commit
		"db.close()":     "['a book']",
	} {
		assert.Equal(t, want, sentAfterKill(findRecipe(t, "outbox"), line), "killed after %s", line)
	}
	withoutID := findRecipe(t, "outbox").with(", id=row_id", "")
	assert.Equal(t, "['a book', 'a book']", sentAfterKill(withoutID, "broker.send("))
}

func pipeline(t *testing.T) recipe { return findRecipe(t, "invoices").untilIdle("orders") }

func TestRecipes_PipelineSendsEachResultOnce(t *testing.T) {
	t.Parallel()
	const invoices = "b.inspect('invoices').sent"
	for line, want := range map[string]string{`id="order-17"`: "False\n", "invoice =": "False\n", "sent =": "True\n"} {
		r := pipeline(t)
		r.killAfter(line)
		assert.Equal(t, want, r.run(), "killed after %s", line)
		assert.Equal(t, "1", r.evaluate("pipeline.db", invoices), "killed after %s", line)
	}

	many := pipeline(t).with(`broker.send("orders", "a book", id="order-17")`,
		`[broker.send("orders", "a book", id=str(i)) for i in range(12)]`)
	many.run()
	assert.Equal(t, "12", many.evaluate("pipeline.db", invoices), "each record has its own id")

	withoutID := pipeline(t).with(", id=invoice_id", "")
	withoutID.killAfter("sent =")
	withoutID.run()
	assert.Equal(t, "2", withoutID.evaluate("pipeline.db", invoices))
}

// The replay is that of history.md. The group mail has no worker, so the topic keeps all invoices.
func TestRecipes_PipelineCorrectsItsResultsWithANewVersion(t *testing.T) {
	t.Parallel()
	const order = `broker.send("orders", "a book", id="order-17")`
	const counts = "sum(r.payload == 'pay 2 for a book' for r in b.peek('invoices', 'mail', 0, 0, 1000)), " +
		"b.inspect('invoices').duplicates"
	r := pipeline(t)
	r.with(order, `broker.retain("orders", seconds=3600)
    broker.send_many("orders", [ProducerRecord("a book", id=str(i)) for i in range(100)])`).
		with("import time\n", "import time\nfrom eventbroker import ProducerRecord\n").run()

	fixed := r.with("pay for", "pay 2 for").with(order, `broker.seek_to("orders", "billing", "oldest")`)
	fixed.run()
	assert.Equal(t, "0 100", r.evaluate("pipeline.db", counts))
	fixed.with("VERSION = 1", "VERSION = 2").run()
	assert.Equal(t, "100 100", r.evaluate("pipeline.db", counts))
}

// The topic of the invoices is full. The handler sends SIGTERM, and then waits for room.
func TestRecipes_PipelineStopsWhileItWaitsForRoom(t *testing.T) {
	t.Parallel()
	r := findRecipe(t, "invoices").with(`"pipeline.db"`, `"pipeline.db", capacity=1`)
	r = r.with(`    run(`, `    broker.send("invoices", "fills the topic")`+"\n    run(")
	r = r.with("def bill(record):\n", `import os, signal, time
def bill(record):
    while signal.getsignal(signal.SIGTERM) == signal.SIG_DFL:  # until run begins
        time.sleep(0.001)
    os.kill(os.getpid(), signal.SIGTERM)
`)
	assert.Empty(t, r.run())
	assert.Equal(t, "1", r.evaluate("pipeline.db", "b.inspect('invoices').sent"))
	assert.Equal(t, "[(1, 0)]", r.evaluate("pipeline.db", "[(g.lag, g.retrying) for g in b.inspect('orders').groups]"))
}

func periodicJob(t *testing.T) recipe { return findRecipe(t, "hourly").untilIdle("hourly") }

// scheduleIn2001 lets three processes schedule a tick that is long overdue, and returns the periodic job.
func scheduleIn2001(r recipe) recipe {
	for range 3 {
		r.with("4_000_000_000.0", "1_000_000_000.0").killAfter("in every process")
	}
	return r
}

const dueTicks = "[tick.due for tick in b.delayed('hourly')]"

func TestRecipes_PeriodicJobRunsOnceForAllProcessesAndMissedHours(t *testing.T) {
	t.Parallel()
	r := scheduleIn2001(periodicJob(t))
	assert.Equal(t, 1, strings.Count(r.run()+r.run(), "the job runs"))
	assert.Equal(t, "[4000003200.0]", r.evaluate("jobs.db", dueTicks))

	withoutID := scheduleIn2001(periodicJob(t).with(`id=f"hour-{hour}", `, ""))
	assert.Equal(t, 3, strings.Count(withoutID.run(), "the job runs"))
}

func TestRecipes_PeriodicJobKeepsOneChain(t *testing.T) {
	t.Parallel()
	for _, line := range []string{"schedule(int(", "the job runs"} {
		r := scheduleIn2001(periodicJob(t)).with("schedule()  #", "#") // only the handler schedules
		r.killAfter(line)
		assert.Equal(t, 1, strings.Count(r.run()+r.run(), "the job runs"), "killed after %s", line)
		assert.Equal(t, "[4000003200.0]", r.evaluate("jobs.db", dueTicks), "killed after %s", line)
	}
}

func TestRecipes_PeriodicJobOutlivesASlowClock(t *testing.T) {
	t.Parallel()
	r := periodicJob(t).with("4_000_000_000.0", "1_000_000_000.0")
	r.killAfter("the job runs") // the tick for 1,000,000,800 is due, but not by the clock of the process
	assert.Equal(t, "[1000004400.0]", r.evaluate("jobs.db", dueTicks))
}

// signalledWorker returns the worker with two orders. Its handler sends SIGTERM, and then runs the code.
func signalledWorker(t *testing.T, code string) recipe {
	r := findRecipe(t, "handler_timeout")
	r = r.with("lambda record: print(record.payload)", "bill")
	r = r.with(`print("ready")`, `broker.send_many("orders", ["a book", "a pen"])`)
	r.text = `import os, signal, time
def bill(record):
    while signal.getsignal(signal.SIGTERM) == signal.SIG_DFL:  # until run begins
        time.sleep(0.001)
    if (record.offset, record.attempt) == (0, 1):  # a later signal would kill the process
        os.kill(os.getpid(), signal.SIGTERM)
    while billing.running:
        time.sleep(0.001)
    ` + code + "\n" + r.text
	return r
}

func TestRecipes_WorkerFinishesItsRecord(t *testing.T) {
	t.Parallel()
	r := signalledWorker(t, "print(record.payload)")
	assert.Equal(t, "a book\n", r.run())
	assert.Equal(t, "['a pen']", r.evaluate("orders.db", waitingOrders))
}

func TestRecipes_WorkerLeavesAHungHandler(t *testing.T) {
	t.Parallel()
	r := signalledWorker(t, "print('late', time.sleep(60))").with("timeout=20", "timeout=0.5")
	assert.Empty(t, r.run())
	assert.Equal(t, "['a book', 'a pen']", r.evaluate("orders.db", waitingOrders))
}
