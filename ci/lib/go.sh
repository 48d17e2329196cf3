# The ways to run Go's tests; sourced after kit.sh.
# shellcheck shell=bash disable=SC2154

# Go ends a test binary after ten minutes, which is too short on a busy machine. The linter includes vet.
go_test() { go test -vet=off -timeout 120m "$@"; }

# Go refuses -race with the build mode of compile_once.
go_race_test() { go_test -race -buildmode=default "$@"; }

# packages_with_threads prints the brokers' packages. It leaves out the pub-sub file, and packages with one goroutine.
packages_with_threads() {
    local single='assign|address|base|buildlib|cmdline|codec|generate|inspect|machine|membername|namelist|offsetlog|snapshot|stored|textfile'
    go list ./broker/... ./cabi/... | grep -vE "/(pubsub/disk|$single)(/|$)"
}

# with_rounds ROUNDS OPTION...: runs the long form of Go's random tests.
with_rounds() { EVENTBROKER_ROUNDS=$1 go_test -count=1 -v "${@:2}"; }

# crashes ROUNDS OPTION...: each round has 100 kills. With 0 rounds, the tests have their short form.
crashes() { with_rounds "$@" ./ci/suites/crash; }

# in_watermill COMMAND...: runs a command in the module of the adapter for Watermill.
in_watermill() { cd "$root/bindings/watermill" && "$@"; }
