# The ways to run Go's tests; sourced after kit.sh.
# shellcheck shell=bash disable=SC2154

# Go ends a test binary after ten minutes, which is too short on a busy machine. The linter includes vet.
go_test() { go test -vet=off -timeout 120m "$@"; }

# Go refuses -race with the build mode of compile_once.
go_race_test() { go_test -race -buildmode=default "$@"; }

# ci/test leaves these tests of the kit's tools to ci/prove.
# shellcheck disable=SC2034
slow_go_tests='^Test(Programs|Write_WholeCorpus|NullAdapters|Shrink_FaultsAreFoundAndSmall)$'

# go_tests_with_threads COMMAND...: runs the short form of the brokers' tests with this command, for example go_test.
# It leaves out the pub-sub file, and the packages and slow tests that use one goroutine.
go_tests_with_threads() {
    local packages
    mapfile -t packages < <(go list ./broker/... ./cabi/... ./conformance/kit/bubble |
        grep -vE '/(pubsub/disk|assign|generate|codec|offsetlog|textfile)(/|$)')
    "$@" -short \
        -skip '^Test(Released|Brokers?Agree|(File)?Machine_|Damage$|Salvage_|LossOfPower|FailingDisk|Copy_|Import(Blocks)?_Refuses|Scan_|Streamed_|Pages_Agree|Space_WorkersMove|FullDisk_With|History_(Keeps(Rec|Its)|InSegments))' "${packages[@]}"
}

# with_rounds ROUNDS OPTION...: runs the long form of Go's random tests.
with_rounds() { EVENTBROKER_ROUNDS=$1 go_test -count=1 -v "${@:2}"; }

# crashes ROUNDS OPTION...: each round has 100 kills. With 0 rounds, the tests have their short form.
crashes() { with_rounds "$@" ./ci/suites/crash; }

# in_watermill COMMAND...: runs a command in the module of the adapter for Watermill.
in_watermill() { cd "$root/bindings/watermill" && "$@"; }
