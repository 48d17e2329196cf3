package released_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/report"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"
)

// A kitRelease says what must hold for the cases and the Go adapter of a release.
type kitRelease struct {
	features []string // that the adapter has, but its hello does not name
	require  string   // for --require
	ownCases int      // how many of its cases today's adapter passes, at least; the others need null or wide integers
	floor    int      // how many of today's cases its adapter passes, at least

	// Exceptions, as lines like "CASE mine fail REASON". Each needs an upgrade step in doc.go.
	ownFailures, adapterFailures string
}

const waitAfterStop = `
service-stop-gives-up-at-its-limit mine fail wait went on after stop had given up (SV-10)
service-stop-gives-up-on-a-callback mine fail wait went on after stop had given up (SV-10)`

const fullWindow = `
service-batches-fill-a-window-of-1024-fronts mine fail records in a back-off kept other keys out (EX-23)`

const unsteadyFind = `
find-sums-up-the-groups mine fail a late group turned a handled record into a dropped one (EX-55)
find-shows-where-a-group-began mine fail a late group decided the state (EX-55)
find-a-dead-letter-whose-id-is-forgotten mine fail an outdated dead letter decided the state (EX-55)`

var kitReleases = map[string]kitRelease{
	"cb97c13": {require: "event,message,pubsub,assign,threads,batch,redeliver,status", ownCases: 1431, floor: 1005},
	"377815b": {
		features: []string{
			"send", "delete_group", "batch", "next", "wait_idle", "seek", "delete_topic", "describe", "redeliver", "status",
			"binary", "kafka_limits",
		},
		require: "event,message,pubsub,assign,threads,long_integers,block_timeout", ownCases: 1190, floor: 1216,
	},
	"a94940a": {
		require: "event,message,pubsub,assign,threads,long_integers,raw_bytes,send,send_many,create_group,delete_group,batch," +
			"join_with,next,settle_with,wait_idle,failures,seek,delete_topic,describe,details,inspect,pending,peek,failures_after," +
			"redeliver,status,binary,kafka_limits,max_bytes,block_timeout,order,delay,not_before,services,close_warning,cancellation,batches",
		ownCases: 1842, floor: 1845, ownFailures: waitAfterStop + fullWindow,
	},
	"b75652c": {
		require: "event,message,pubsub,assign,threads,long_integers,raw_bytes,send,send_many,create_group,delete_group,batch," +
			"join_with,next,settle_with,wait_idle,failures,seek,delete_topic,describe,details,inspect,pending,peek,failures_after," +
			"cancel,set_id_window,delayed,pause,resume,is_paused,retry_now,retry_record_now,retain,history,create_group_at,seek_to," +
			"redeliver,status,binary,kafka_limits,max_bytes,block_timeout,order,delay,not_before,id,replace,batch_options," +
			"services,close_warning,cancellation,batches,whole_records,prefetch",
		ownCases: 2187, floor: 2197,
		ownFailures: waitAfterStop + fullWindow + `
start-of-a-delayed-record-is-its-time mine fail a start before the due time skipped the record (EX-47)
start-among-times-that-are-not-in-order mine fail a start in the past skipped a record of publish (EX-47)
history-wrong-arguments mine fail a start in the past skipped a record of publish (EX-47)
history-takes-records-as-they-enter-a-window mine fail the history dropped unsettled records (EX-49)
replay-gets-the-history-and-then-the-retained-records mine fail a replay stopped the senders (EX-50)
dead-letter-does-not-keep-its-id mine fail a redelivered dead letter did not hold its id (EX-36)
dead-letter-does-not-keep-its-id-by-key mine fail a redelivered dead letter did not hold its id (EX-36)
`,
	},
	"d0a6287": {
		require: "event,message,pubsub,assign,threads,long_integers,raw_bytes,send,send_many,create_group,delete_group,batch," +
			"join_with,next,settle_with,wait_idle,failures,seek,delete_topic,describe,details,inspect,inspect_more," +
			"pending,pending_reason,peek,failures_after,cancel,set_id_window,delayed,pause,resume,is_paused,retry_now," +
			"retry_record_now,retain,history,create_group_at,seek_to,reject,find,forget,cancel_keeping_id,end_delay," +
			"redeliver,status,binary,kafka_limits,max_bytes,block_timeout,order,delay,not_before,id,replace,latest," +
			"batch_options,safe_replay,resting_fronts,retain_by_time,redelivered_ids,close_warning,services,cancellation," +
			"batches,whole_records,prefetch,at,create_with,retry_for,run,problems",
		ownCases: 2527, floor: 2527, ownFailures: unsteadyFind,
	},
	"de0ffbc": {
		require: "event,message,pubsub,assign,threads,long_integers,raw_bytes,send,send_many,create_group,delete_group,batch," +
			"join_with,next,settle_with,wait_idle,failures,seek,delete_topic,describe,details,inspect,inspect_more," +
			"pending,pending_reason,peek,failures_after,cancel,set_id_window,delayed,pause,resume,is_paused,retry_now," +
			"retry_record_now,retain,history,create_group_at,seek_to,reject,find,forget,cancel_keeping_id,end_delay," +
			"redeliver,status,binary,kafka_limits,max_bytes,block_timeout,order,delay,not_before,id,replace,latest," +
			"batch_options,safe_replay,resting_fronts,retain_by_time,redelivered_ids,close_warning,services,cancellation," +
			"batches,whole_records,prefetch,at,create_with,retry_for,run,problems," +
			"used_bytes,key_progress,steady_find,long_repairs,worker_log,no_limit",
		ownCases: 2809, floor: 2809,
	},
	"87d3b2d": {
		require: "event,message,pubsub,assign,threads,long_integers,raw_bytes,send,send_many,create_group,delete_group,batch," +
			"join_with,next,settle_with,wait_idle,failures,seek,delete_topic,describe,details,inspect,inspect_more," +
			"pending,pending_reason,peek,failures_after,cancel,set_id_window,delayed,pause,resume,is_paused,retry_now," +
			"retry_record_now,retain,history,create_group_at,seek_to,reject,find,forget,cancel_keeping_id,end_delay," +
			"redeliver,status,binary,kafka_limits,max_bytes,block_timeout,order,delay,not_before,id,replace,latest," +
			"batch_options,safe_replay,resting_fronts,retain_by_time,redelivered_ids,close_warning,services,cancellation," +
			"batches,whole_records,prefetch,at,create_with,retry_for,run,problems," +
			"used_bytes,key_progress,steady_find,long_repairs,worker_log,no_limit," +
			"safe_stops,pubsub_log,pubsub_threads,retry_log,extra_attempts,given_up_log",
		ownCases: 2898, floor: 2898,
	},
	"a5c96e7": {
		require: "event,message,pubsub,assign,threads,long_integers,raw_bytes,send,send_many,create_group,delete_group,batch," +
			"join_with,next,settle_with,wait_idle,failures,seek,delete_topic,describe,details,inspect,inspect_more," +
			"pending,pending_reason,peek,failures_after,cancel,set_id_window,delayed,pause,resume,is_paused,retry_now," +
			"retry_record_now,retain,history,create_group_at,seek_to,reject,find,forget,cancel_keeping_id,end_delay," +
			"redeliver,status,binary,kafka_limits,max_bytes,block_timeout,order,delay,not_before,id,replace,latest," +
			"batch_options,safe_replay,resting_fronts,retain_by_time,redelivered_ids,close_warning,services,cancellation," +
			"batches,whole_records,prefetch,at,create_with,retry_for,run,problems," +
			"used_bytes,key_progress,steady_find,long_repairs,worker_log,no_limit," +
			"safe_stops,pubsub_log,pubsub_threads,retry_log,extra_attempts,given_up_log",
		ownCases: 2898, floor: 2898,
	},
}

// A kit is today's conform.
type kit string

func (k kit) run(t *testing.T, args ...string) string {
	t.Helper()
	return todaysTree(t).run(t, string(k), args...)
}

// passed runs the cases of a tree, and returns how many have passed, with their aliases. Exactly the known failures
// must fail. Concurrent cases have only ten rounds, because they take most of the time.
func (k kit) passed(t *testing.T, cases tree, adapter, known string, flags ...string) int {
	t.Helper()
	args := append([]string{"run", "--verbose", "--rounds=10", "--cases=" + cases.path("cases"), adapter, "--known-failing", temporaryFile(t, "known.txt", known)}, flags...)
	passed := map[string]bool{}
	for _, id := range submatches(`(?m)^PASS  \w+/(\S+) on`, k.run(t, args...)) {
		passed[id] = true
	}
	n := 0
	for _, c := range kitCases(t, cases) {
		if passed[c.ID] {
			n += len(c.IDs())
		}
	}
	return n
}

// kitAdapter returns the flag for an adapter, with more features in its hello. The adapters of
// 377815b do not name the features of operations.
func kitAdapter(program string, features []string) string {
	var more string
	for _, feature := range features {
		more += `"` + feature + `",`
	}
	return fmt.Sprintf(`--adapter=mine='%s' | { read -r hello; echo "$hello" | sed 's/"features":\[/&%s/'; cat; }`, program, more)
}

func TestKit(t *testing.T) {
	releases := releaseTrees(t)
	t.Setenv("GOGC", "400") // the programs are short-lived, and this saves processor time
	conform := kit(todaysTree(t).build(t, "conformance/cmd/conform"))
	today := kitAdapter(todaysTree(t).build(t, "conformance/adapters/go"), surface.OperationFeatures)
	for _, release := range releases {
		want, listed := kitReleases[release.name]
		require.True(t, listed, "add %s to kitReleases", release.name)

		t.Run(release.name+"/cases", func(t *testing.T) {
			if !runsOwnCode(t, release) {
				t.Skip("only with ci/released --all")
			}
			assert.GreaterOrEqual(t, conform.passed(t, release, today, want.ownFailures), want.ownCases)
			conform.run(t, "lint", release.path("cases"))
		})
		t.Run(release.name+"/adapter", func(t *testing.T) {
			if !runsOwnCode(t, release) {
				t.Skip("only with ci/released --all")
			}
			old := kitAdapter(release.build(t, "conformance/adapters/go"), want.features)
			assert.GreaterOrEqual(t, conform.passed(t, todaysTree(t), old, want.adapterFailures, "--require", want.require), want.floor)
			conform.run(t, "doctor", old)
			conform.run(t, "fuzz", old, "--seed=1", "--count=3000")
			conform.run(t, "check", old, "--seed=1", "--histories=5", "--save", t.TempDir())
		})
		t.Run(release.name+"/report", func(t *testing.T) {
			stored := filepath.Join("ci/suites/released/testdata", release.name, "reports/report.json")
			args := []string{"run", today, "--json=-"}
			for _, c := range readStoredReport(t, todaysTree(t).path(stored)).Cases {
				args = append(args, c.ID)
			}
			fresh := temporaryFile(t, "new.json", conform.run(t, args...))
			assert.Contains(t, conform.run(t, "diff", stored, fresh), "ok: 0 newly failing, 1 mended, 0 gone")
		})
	}
}

// A list of known failures may have any case of a release.
func TestKit_CasesStayOrAreRetired(t *testing.T) {
	releases := releaseTrees(t)
	var ids []string
	for _, c := range kitCases(t, todaysTree(t)) {
		ids = append(ids, c.IDs()...)
	}
	retired := strings.Fields(todaysTree(t).read(t, "conformance/kit/runner/retired.txt"))
	for _, id := range retired {
		assert.False(t, slices.Contains(ids, id), "%s is retired: give the new case another id", id)
	}
	for _, release := range releases {
		for _, c := range kitCases(t, release) {
			for _, id := range c.IDs() {
				assert.True(t, slices.Contains(ids, id) || slices.Contains(retired, id),
					"%s of %s is gone: add it to conformance/kit/runner/retired.txt", id, release.name)
			}
		}
	}
}

// kitCorpora maps the name of a tree to its cases, because reading them takes a second.
var kitCorpora = map[string][]corpus.Case{}

func kitCases(t *testing.T, tr tree) []corpus.Case {
	if kitCorpora[tr.name] == nil {
		cases, err := corpus.Load(os.DirFS(tr.path("cases")))
		require.NoError(t, err)
		kitCorpora[tr.name] = cases
	}
	return kitCorpora[tr.name]
}

func TestKit_SchemaAcceptsTheCases(t *testing.T) {
	releases := releaseTrees(t)
	schema, err := jsonschema.NewCompiler().Compile(todaysTree(t).path("cases/case.schema.json"))
	require.NoError(t, err)
	seen := map[string]bool{} // by content
	for _, tr := range append([]tree{todaysTree(t)}, releases...) {
		names, err := filepath.Glob(tr.path("cases/*/*.yaml"))
		require.NoError(t, err)
		require.NotEmpty(t, names)
		inProfiles, err := filepath.Glob(tr.path("cases/*/*/*.yaml"))
		require.NoError(t, err)
		for _, name := range append(names, inProfiles...) {
			data, err := os.ReadFile(name)
			require.NoError(t, err)
			if tr != todaysTree(t) && !seen[string(data)] { // package cases validates today's files
				var file any
				require.NoError(t, yaml.Unmarshal(data, &file), name)
				assert.NoError(t, schema.Validate(file), name)
			}
			seen[string(data)] = true
		}
	}
}

// These faulty brokers pass the cases of 377815b, and fail today's.
func TestKit_FindsMoreFaultsThan377815b(t *testing.T) {
	releases := releaseTrees(t)
	before := kitCases(t, releases[slices.IndexFunc(releases, func(tr tree) bool { return tr.name == "377815b" })])
	all := slices.Concat(faults.ShortLists(16), faults.WrongItems())
	for _, name := range []string{
		"message: dead_letters returns only the last 16 items of result",
		"event: dead_letters returns only the last 16 items of result",
		"pubsub: dead_letters returns only the last 16 items of result",
		"assign: range_assign returns only the last 16 items of result",
		"event: ack_many applies the item before it if the second of positions has a wrong partition",
	} {
		i := slices.IndexFunc(all, func(f faults.ListFault) bool { return f.System+": "+f.What == name })
		require.GreaterOrEqual(t, i, 0, name)
		detects := func(c corpus.Case) bool { return kitDetects(&c, all[i]) }
		assert.False(t, slices.ContainsFunc(before, detects), name)
		assert.True(t, slices.ContainsFunc(kitCases(t, todaysTree(t)), detects), name)
	}
}

// kitDetects reports whether the case runs on the faulty broker, and fails.
func kitDetects(c *corpus.Case, fault faults.ListFault) bool {
	if c.System != fault.System || !fault.Runs(c) {
		return false
	}
	broker, err := fault.New(c.New, c.Options)
	return err != nil || slices.ContainsFunc(c.Steps, func(want corpus.Step) bool {
		got := corpus.Answer(broker, want.Call)
		op, _ := surface.FindOperation(c.System, want.Call.Op)
		got.Returns = op.Comparable(got.Returns, want.Returns)
		return got.Raises != want.Raises || (want.Raises == "" && !wire.Equal(got.Returns, want.Returns))
	})
}

func readStoredReport(t *testing.T, name string) *report.Document {
	data, err := os.ReadFile(name)
	require.NoError(t, err)
	d, err := report.Read(data)
	require.NoError(t, err, name)
	return d
}

// Each stored report has five results, of which one is a known failure.
func TestKit_StoredReports(t *testing.T) {
	for _, commit := range releaseNames(t) {
		name := filepath.Join("testdata", commit, "reports/report.json")
		d := readStoredReport(t, name)
		require.Len(t, d.Cases, 5, name)
		failed := d.Surfaces[0].Cases[slices.IndexFunc(d.Surfaces[0].Cases, func(r report.Result) bool { return r.Verdict == runner.Fail })]
		assert.Equal(t, "retry accepts any offset", failed.Known, name)
		assert.Regexp(t, `^Step 9 .*should return false, but returned true\.$`, failed.Sentence, name)

		require.NoError(t, d.Compare(readStoredReport(t, name)))
		assert.Equal(t, "0 newly failing, 0 mended, 0 gone", d.Title, name)
	}
}
