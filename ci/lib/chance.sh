# The steps that find faults by chance; sourced by ci/soak and ci/prove, after steps.sh.
# shellcheck shell=bash disable=SC2154
source "$root/ci/lib/go.sh"
source "$root/ci/lib/native.sh"
source "$root/ci/lib/java.sh"
source "$root/ci/lib/python.sh"
source "$root/ci/lib/windows.sh"

# chance_steps VISIT: the first column has the rounds of ci/soak --all, and steps.sh explains the others.
# A name says what one round does. EVENTBROKER_SEED chooses the calls of conform, of the promises and of a cluster's faults,
# the states that are copied, the damage to the event broker's file, the mix of processes that are killed, and the plans for progress.
# All other chance is new in each run.
chance_steps() {
    "$1" 5 cluster "kit cluster bare" "Cluster: 100 faults" figures +1 with_cluster only_tables with_rounds 1 -skip '^Test(Workers|Backlog)' ./ci/suites/outage
    "$1" 3 cluster "kit venv cluster bare" "Cluster: 20 losses of power" figures 4 with_cluster with_rounds 1 -run '^TestPower' ./ci/suites/pages
    "$1" 5 cluster "kit cluster" "Cluster: 80 replacements, and a killer" with_cluster with_rounds 1 -run '^TestWorkers' ./ci/suites/outage
    "$1" 2 cluster "kit cluster" "Cluster: a backlog in pages, 100 kills" figures 4 with_cluster with_rounds 1 -run '^TestBacklog' ./ci/suites/outage
    "$1" 10 cluster "kit cluster" "Cluster: ids and history, 100 kills each" with_cluster crashes 1 -run OnACluster
    "$1" 3 cluster "kit cluster" "Cluster: backups and copies" with_cluster with_rounds 1 ./broker/admin/transfer
    "$1" 20 cluster "kit cluster" "Cluster: concurrent cases" with_cluster concurrent_cases --cluster
    "$1" 10 cluster "kit cluster" "Cluster: promises" with_cluster promises 30 -run '^TestCluster_'

    "$1" 25 file "kit java" "Event file: 200 kills" figures 4 crashes 2 -run AllLanguages
    "$1" 10 file "kit" "Event file: ids, history, full disk and stops" crashes 1 -skip 'AllLanguages|OnACluster'
    "$1" 10 file "kit" "Event file: loss of power, damage, 500 salvages" with_rounds 20 -run 'Power|^TestDamage$|Failing|AfterRandomDamage' ./broker/file
    "$1" 10 file "kit" "Event file: random calls" in_each_setting random_calls_on_file
    "$1" 20 file "kit java" "Event file: concurrent cases" concurrent_cases_on_file
    "$1" 10 file "kit" "Pub-sub file: 200 kills, 10,000 losses of power, conversion" pubsub_file

    "$1" 20 corpus "kit java" "Corpus: concurrent cases" concurrent_cases_in_memory
    "$1" 55 corpus "kit" "Corpus: 20,000 random steps" seeded fuzz --count 20000
    "$1" 20 corpus "kit java" "Corpus: 50 histories" histories_of_all_threads
    "$1" 30 corpus "kit java maven" "Java: storm of signals, with or without profiler" figures 1 storm_with_profiler

    "$1" 10 go "kit" "Go: promises in memory and in a file" promises 40 -skip '^TestCluster_'
    "$1" 5 go "kit" "Go: progress, 200 plans in each home" figures 5 simulate_progress 200
    "$1" 1 go "kit" "Go: fuzzing" go_fuzzing
    "$1" 5 go "kit" "Go: handlers and members" go_handlers_and_members

    "$1" 5 native "kit test" "C++: handlers and members" cpp_handlers_and_members

    "$1" 5 python "kit venv" "Python: handlers and members" python_handlers_and_members
    "$1" 5 python "kit venv" "Python: ends of a process" python_ends
    "$1" 1 python "kit venv" "Event file: FastAPI in gunicorn, with kills" python_shop
    "$1" 1 python "kit venv" "dramatiq: 200 kills" python_rounds 2 tests/test_dramatiq_command.py

    "$1" 3 windows "kit wine" "Windows: 100 kills" figures 4 under_wine windows_kills 1

    "$1" 20 alone "kit test java" "Busy machine: Go" beside_busy_loops go_threads_and_processes
    "$1" 20 alone "kit venv" "Busy machine: Python" beside_busy_loops python_tests 0 -n auto -m 'not slow' --ignore tests/test_build.py tests examples
    "$1" 20 alone "kit test" "Busy machine: C and C++" beside_busy_loops native_tests
    "$1" 20 alone "kit java maven" "Busy machine: Java" beside_busy_loops maven --file bindings/java test
}

# one_round_of_each VISIT: visits these steps without their first column.
one_round_of_each() {
    local visit=$1
    chance_steps without_rounds
}

without_rounds() { "$visit" "${@:2}"; }

# only_tables COMMAND...: prints the tables of the faults and their verdicts. The other lines go only into the log.
only_tables() { "$@" | awk '/^[|]|histories are linearizable/ { print; next } !/^=== / { print | "cat >&2" }'; }

# promises ROUNDS OPTION...: without -v, a failure shows only its last calls.
promises() { EVENTBROKER_ROUNDS=$1 go_test -count=1 "${@:2}" ./ci/suites/promises; }

# simulate_progress COUNT: runs in the package's folder, because Go then prints the sums of the waits without -v.
simulate_progress() {
    cd "$root/broker/internal/progress" && go_test -run Seeds -seeds "$EVENTBROKER_SEED-$((EVENTBROKER_SEED + $1 - 1))"
}

seeded() { build/bin/conform "$@" --seed "$EVENTBROKER_SEED"; }

histories() { seeded check --save "$build/failed-histories" --histories "$@"; } # COUNT [OPTION]...

histories_of_all_threads() {
    histories 50
    histories 50 --surface java-virtual
}

# The profiler starts with the JVM, attaches later, or is left out.
storm_with_profiler() { java_storm 30 "$(by_seed start attach none)"; }

# These run a command with the event broker's file in another configuration.
on_disk() { TMPDIR=$build "$@"; }
with_portable_locks() { EVENTBROKER_TEST_FILE=portable "$@"; }
with_small_blocks() { EVENTBROKER_TEST_FILE=small CONFORM_SMALL_BLOCKS=1 "$@"; }
without_sync() { CONFORM_NO_SYNC=1 "$@"; }

in_each_setting() { # COMMAND...
    on_disk "$@"
    with_portable_locks "$@"
    without_sync "$@"
}

# No case asks for more than 200 rounds, so ci/soak --all runs this 20 times.
concurrent_cases() { conform_run "$@" --rounds 10 '*concurrent-*'; }

# In memory, python-c and python-async make no calls at the same time. conform fails if a surface runs no case.
concurrent_cases_in_memory() {
    local languages=go,c,python,cpp,java
    concurrent_cases --surface "$languages,${languages//,/-handles,}-handles"
}

concurrent_cases_on_file() {
    in_each_setting concurrent_cases --surface file
    with_small_blocks concurrent_cases --surface "$bindings_on_file"
}

random_calls_on_file() {
    seeded fuzz --surface file --system event --count 10000
    histories 100 --surface file --system event
}

pubsub_file() {
    with_rounds 100 -run Kill -skip Convert ./broker/pubsub/disk
    # A round has 950 losses: under load, after kills, and in conversions. In memory, because each Open syncs a folder.
    TMPDIR=/dev/shm with_rounds 11 -run LossOfPower ./broker/pubsub/disk
    with_rounds 10 -run 'Convert|Damage' -skip LossOfPower ./broker/pubsub/disk
    go_race_test -count=1 -run 'Slow|Large|UnderLoad|Compaction|WhileOthers' ./broker/pubsub/disk
}

# Fuzzes the functions that decode data from outside, starting from the seeds in the tree.
# The limit is a number of runs. With a time limit, the step would fail if a worker is
# still busy at the end.
go_fuzzing() {
    local target
    for target in broker/assign:FuzzDecodeSubscription broker/assign:FuzzDecodeAssignment broker/cluster:FuzzEntry conformance/kit/corpus:FuzzReadFile; do
        go_test "./${target%:*}" -run '^$' -fuzz "^${target#*:}\$" -fuzztime 20000x
    done
}

go_handlers_and_members() {
    go_race_test -count=10 -run 'Slow|Concurrent|NothingBegins|MembersChange' ./broker/pubsub
    EVENTBROKER_ROUNDS=10 go_race_test -count=1 -run Churn -v ./broker/event
}

cpp_handlers_and_members() {
    cpp_tests --gtest_brief=1 --gtest_repeat=10 --gtest_filter='*Workers*:Pool.*:Drain.*'
    EVENTBROKER_ROUNDS=200 cpp_tests --gtest_filter='Churn.*'
}

python_rounds() { EVENTBROKER_ROUNDS=$1 python_tests 0 "$2"; } # ROUNDS FILE

python_handlers_and_members() {
    python_rounds 1 tests/test_pubsub_unsubscribe.py # 10,000 rounds
    python_tests 0 -n auto -m slow tests/test_pubsub_free.py # 100,000 subscriptions
    python_rounds 20 tests/test_churn.py
}

python_ends() {
    python_rounds 8 tests/test_exit.py
    python_tests 0 -m slow tests/test_run.py # 1,000 signals
}

go_threads_and_processes() {
    local packages
    mapfile -t packages < <(packages_with_threads)
    go_test -count=1 -short "${packages[@]}"
    crashes 0
}

native_tests() {
    with_cmake test-c cabi/test lib
    with_cmake test-cpp bindings/cpp lib
}

# beside_busy_loops COMMAND...: shows the tests that only hope for an order of events.
beside_busy_loops() {
    local step=$BASHPID
    busy_loop "$step" &
    busy_loop "$step" &
    "$@"
}

# busy_loop PID: ends with this process, however that ends.
busy_loop() { while kill -0 "$1" 2>/dev/null; do :; done; }
