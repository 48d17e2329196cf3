#!/usr/bin/env bash
# Tests the commands in ci, in a copy with made-up steps. The most important
# test: a failed step makes the run fail.
set -euo pipefail

fail() {
    echo "lib_test.sh: $*; it printed:" >&2
    cat "$work/out" >&2
    exit 1
}

# copied COMMAND ARGUMENT...: runs ci/COMMAND in the copy. A fake `id` in the PATH reports
# that the user is not root.
copied() { PATH=$work/bin:$PATH "$work/ci/$1" "${@:2}" >"$work/out" 2>&1; }

prints() { grep -qF -- "$1" "$work/out" || fail "${FUNCNAME[1]}: it does not print \"$1\""; }

# step_runs BODY: replaces the script that the step 'Commands: tests' runs.
step_runs() { printf '#!/usr/bin/env bash\n%s\n' "$1" >"$work/ci/lib/lib_test.sh"; }

a_failed_step_fails_the_run() {
    step_runs 'echo the reason; exit 3'
    ! copied test 'Commands: tests' || fail 'a run passes though a step failed'
    prints 'the reason'
    prints 'FAIL Commands: tests: exit code 3'
    prints 'log: build/logs/Commands--tests.log'
    prints '0 passed, 1 failed'
}

a_failed_build_ends_the_run() {
    local part
    for part in library bindings; do # they run at the same time
        printf '%s\n' 'library() { :; }' 'bindings() { :; }' "$part() { false; echo went on; }" >>"$work/ci/lib/kit.sh"
        ! copied test 'Corpus: contract' || fail "a run passes though the build of the $part failed"
        prints 'FAIL build: the library and the bindings'
        ! grep -qE 'went on|Corpus' "$work/out" || fail 'it goes on after a failed build'
    done
}

a_step_fails_with_any_of_its_commands() {
    local script="source '$work/ci/lib/lib.sh'; f() { false; echo went on; }; step title f; echo went on"
    ! bash -c "$script" >"$work/out" 2>&1 || fail 'a step passes though its first command failed'
    ! grep -q 'went on' "$work/out" || fail 'a step goes on after a failure'
}

# The steps of ci/bare read the variables user and system.
a_step_sees_the_variables_of_its_caller() {
    local script="source '$work/ci/lib/lib.sh'; user=1 system=2; f() { ((user + system == 3)); }; step title f"
    bash -c "$script" >"$work/out" 2>&1 || fail 'a step hides a variable of its caller'
}

a_good_step_prints_one_line() {
    step_runs 'echo hidden'
    copied test 'Commands: tests' || fail 'a run fails though its steps passed'
    prints 'ok   Commands: tests'
    prints '1 passed, 0 failed'
    ! grep -q hidden "$work/out" || fail 'a good step is not quiet'
}

# table: writes the command ci/table, with the functions of standard input.
table() {
    {
        # shellcheck disable=SC2016 # the command expands them
        printf '%s\n' '#!/usr/bin/env bash' 'source "${0%/*}/lib/lib.sh"' 'source "$root/ci/lib/steps.sh"'
        cat
        printf '%s\n' 'choose_steps "$@"' run_steps
    } | install /dev/stdin "$work/ci/table"
}

the_run_ends_with_the_slowest_steps() {
    table <<'END'
unable() { echo no tool && exit $exit_skipped; }
compute() { (ulimit -S -t 2 && trap exit XCPU && while :; do :; done); }
steps() {
    for n in {1..10}; do "$1" one "" "step $n" true; done
    "$1" one "" unable unable
    "$1" two "" computing compute
}
END
    copied table || fail 'a run fails though no step failed'
    prints 'SKIP unable: no tool'
    prints '11 passed, 0 failed, 1 skipped'
    [[ $(grep -cE '^ +[0-9]+ s +[0-9]+ s  ' "$work/out") -eq 10 ]] || fail 'it does not list ten steps'
    grep -qE '^ +[1-9][0-9]* s +[12] s  computing$' "$work/out" || fail 'it lacks the times of the slowest step'
    [[ $(cat "$work"/build/times/table-*.tsv | wc -l) -eq 12 ]] || fail 'it does not record every step'
}

# Each end of the pipe waits until the other is open.
jobs_run_at_the_same_time() {
    mkfifo "$work/pipe"
    table <<'END'
steps() {
    "$1" alone "" last test -e first -a -e second
    "$1" one "" writer timeout 600 sh -c 'echo >pipe'
    "$1" one "" first touch first
    "$1" two "" reader timeout 600 cat pipe
    "$1" two "" failing false
    "$1" two "" second touch second
}
END
    ! copied table || fail 'a run passes though a step of one job failed'
    prints '5 passed, 1 failed'
    prints 'failed: failing;'
    copied table alone || fail 'a job does not select its steps'
    prints '1 passed, 0 failed'
}

# Otherwise Ctrl-C would not end a run, and Python would raise no KeyboardInterrupt in its tests.
steps_ignore_no_more_signals_than_their_caller() {
    table <<'END'
same_signals() { [[ $(grep SigIgn /proc/self/status) == "$ignored" ]]; }
ignored=$(grep SigIgn /proc/self/status)
steps() { for job in one two three four alone; do "$1" $job "" $job same_signals; done; }
END
    copied table || fail 'a step ignores a signal'
}

soak_counts_rounds_and_prints_seeds() {
    cat >>"$work/ci/lib/chance.sh" <<'END'
build_kit() { :; }
has_seed() { echo "$EVENTBROKER_SEED" >>seeds; }
chance_steps() {
    "$1" 3 one "" seeded has_seed
    "$1" 1 two "" failing false
    "$1" 2 alone "" passing true
}
END
    ! copied soak --all || fail 'a soak passes though a round failed'
    prints '     3       0        3  seeded'
    prints '     0       1        1  failing'
    prints '5 passed, 1 failed'
    prints "ok   seeded, seed $(tail -n 1 "$work/seeds") "
    [[ $(sort -u "$work/seeds" | wc -l) -eq 3 ]] || fail 'two rounds have the same seed'
}

# conform_runs ARGUMENTS EXPECTED: ci/conform must build and run this.
conform_runs() {
    # shellcheck disable=SC2086 # they are several words
    copied conform $1 || fail "ci/conform $1 fails"
    [[ $(tail -n 1 "$work/out") == "$2" ]] || fail "ci/conform $1 does not end with: $2"
}

conform_builds_and_runs_the_chosen_surfaces() {
    local usual='go,c,python,python-c,cpp,file'
    cat >>"$work/ci/lib/kit.sh" <<'END'
build_kit() { for language in c python; do ! builds $language || built+="$language "; done; }
run_kit() { echo "${built-}| ${CONFORM_DEFAULT_SURFACES:+$CONFORM_DEFAULT_SURFACES }${*:3}"; }
END
    conform_runs '' "c python | $usual --rounds 1"
    prints 'Java is left out'
    conform_runs --all-rounds "c python | $usual --all-rounds"
    conform_runs --all 'c python | --share-rounds'
    conform_runs '--surface go,python-c' 'python | --share-rounds --surface go,python-c'
    conform_runs --surface=c-file 'c | --share-rounds --surface=c-file'
    conform_runs '--adapter a=b' 'c python | --share-rounds --adapter a=b'
    ! copied conform --all --surface go || fail 'ci/conform ignores --all'
    prints 'cannot go with --surface'
}

a_failed_build_leaves_no_old_report() (
    local file
    echo 'build_kit() { false; }' >>"$work/ci/lib/kit.sh"
    mkdir -p "$work/project/cases"
    cd "$work/project"
    install -D -t "$work/conformance/cmd/conform" "$checkout/conformance/cmd/conform/report_starts.txt"
    cp "$checkout/ci/suites/released/testdata/cb97c13/reports/report.json" cases/old.json
    for file in old.xml linked summary; do
        cp "$checkout/ci/suites/released/testdata/87d3b2d/reports/report.json" "$file"
    done
    echo 'import sys' >adapter.py
    ln -s linked link
    copied conform --junit old.xml --help
    ! GITHUB_STEP_SUMMARY=summary copied conform --adapter 'a=python3 -m adapter' --json adapter.py \
        --markdown summary --html /dev/fd/3 3>>linked || fail 'the build passes'
    for file in old.xml adapter.py summary linked; do
        [[ -s $file ]] || fail "ci/conform destroys $file"
    done
    ! copied conform --cases cases --json cases/old.json --junit=old.xml --html link || fail 'the build passes'
    [[ ! -e cases/old.json && ! -e old.xml && -L link && ! -s linked ]] || fail 'ci/conform leaves an old report'
)

the_workflows_run_every_job() {
    local command job
    for command in test prove 'soak --all' 'strength --all'; do
        copied "${command% *}" --list
        while read -r job _; do
            grep -qE -- "- ci/$command( [a-z]+)* $job( [a-z]+)*$" "$checkout"/.github/workflows/{test,weekly}.yaml ||
                fail "no workflow runs ci/$command $job"
        done <"$work/out"
    done
}

seeds_choose_each_variant_in_turn() {
    local seed
    table <<'END'
require_seed
choose() { by_seed a b c >>"$root/chosen"; }
steps() { "$1" one "" choosing choose; }
END
    for seed in '' 2 3 4; do EVENTBROKER_SEED=$seed copied table || fail "the seed $seed is refused"; done
    [[ $(paste -sd ' ' "$work/chosen") == 'a b c a' ]] || fail 'the seeds choose other variants'
    ! EVENTBROKER_SEED=0 copied table || fail 'a run takes the seed 0'
    prints 'must be a number from 1 on'
}

# A mistyped argument or --help must not start a long command.
mistyped_arguments_start_nothing() {
    local name
    ! copied test 'Pyhton' || fail 'a step that does not exist passes'
    prints 'no step is called "Pyhton"'
    ! copied soak 'Python*' || fail 'a soak begins without minutes'
    prints 'needs the minutes first'
    ! copied strength --since nowhere || fail 'ci/strength takes an unknown commit'
    prints 'no commit "nowhere"'
    ! copied released '' || fail 'ci/released takes an empty pattern'
    prints 'the pattern is empty'
    ! copied bare bookworm -- Pyhton || fail 'ci/bare takes a step that does not exist'
    prints 'no step is called "Pyhton"'
    for name in test prove soak strength released bare bazel bench kafka; do
        copied "$name" --all --help || fail "ci/$name has no help"
        [[ -s $work/out ]] || fail "the help of ci/$name is empty"
    done
}

missing_packages_are_named_at_once() {
    printf '%s\n' 'one go false' 'two kit at_least 3.21 echo cmake 3.20.5' 'three kit at_least 3.21 echo cmake 3.100' \
        'four kafka false' >"$work/ci/lib/packages.txt"
    ! copied conform || fail 'it goes on without packages'
    prints 'Debian packages: one two'
    prints 'apt-get update && apt-get install -y --no-install-recommends one two'
}

# stand_in NAME BODY: writes a program that hides the system's from with_stand_ins.
stand_in() { printf '#!/bin/sh\n%s\n' "$2" | install -D /dev/stdin "$work/stand-ins/$1"; }

# with_stand_ins COMMANDS: runs them after `needs kit`, on a PATH without the machine's micromamba.
with_stand_ins() {
    PATH=$work/bin:$work/stand-ins:$work/system bash -c "source '$work/ci/lib/lib.sh'; needs kit; $1" >"$work/out" 2>&1
}

old_tools_are_replaced_only_with_micromamba() {
    mkdir "$work/system"
    ln -s /usr/bin/* "$work/system"
    rm -f "$work/system"/{micromamba,go}
    grep -E '^(gcc|cmake)=' "$checkout/ci/lib/packages.txt" >"$work/ci/lib/packages.txt"
    stand_in go true
    stand_in gcc 'echo 16.1.0'
    stand_in g++ 'echo 16.1.0'
    stand_in cmake 'echo cmake version 4.10.0'
    with_stand_ins true || fail 'it refuses tools that are new enough'
    [[ ! -s $work/out ]] || fail 'it installs something though the tools are new enough'

    stand_in g++ 'echo 15.2.0'
    stand_in cmake 'echo cmake version 4.3.9'
    ! with_stand_ins true || fail 'it goes on with old tools'
    prints 'needs GCC 16, CMake 4.4, or later versions'
    prints 'put micromamba on the PATH'

    # shellcheck disable=SC2016 # the stand-in expands them
    stand_in micromamba 'while [ "$1" != --prefix ]; do shift; done
        mkdir -p "$2/bin" && cd "$2/bin" || exit
        case $2 in */cmake-*) set cmake ;; *) set x-conda-linux-gnu-gcc x-conda-linux-gnu-g++ ;; esac
        for name; do
            printf "#!/bin/sh\necho our $name 99.0\n" | install /dev/stdin $name
        done
        [ -z "$INTERRUPTED" ]'
    ! INTERRUPTED=yes with_stand_ins true || fail 'it goes on after a failed installation'
    with_stand_ins 'c++; cmake' || fail 'it does not install the tools'
    prints 'ok   GCC 16' # the half of the first installation does not count
    prints 'our x-conda-linux-gnu-g++'
    prints 'our cmake'

    rm "$work/stand-ins/micromamba"
    with_stand_ins cmake || fail 'it does not find the installed tools'
    [[ $(<"$work/out") == 'our cmake 99.0' ]] || fail 'it installs the tools again'
    stand_in cmake 'echo cmake version 4.4.0'
    with_stand_ins cmake || fail 'it refuses CMake 4.4'
    prints 'cmake version 4.4.0'
}

an_old_jdk_is_passed_over() {
    local version
    for version in 24.0.2 25; do
        install -D /dev/null "$work/jdk $version/bin/javac"
        echo "JAVA_VERSION=\"$version\"" >"$work/jdk $version/release"
    done
    JAVA_HOME="$work/jdk 24.0.2" PATH="$work/jdk 24.0.2/bin:$work/jdk 25/bin:$PATH" \
        bash -c "source '$work/ci/lib/lib.sh'; find_jdk; command -v javac" >"$work/out" 2>&1 || fail 'it finds no JDK'
    prints 'jdk 25/bin/javac'
}

# chosen_bazel VERSION: prints the Bazel that ci/bazel takes if the PATH has only this version, and no micromamba.
chosen_bazel() {
    install -D /dev/stdin "$work/bazel/bazel" <<<$'#!/bin/sh\n'"echo bazel $1"
    ln -sf "$(command -v basename)" "$work/bazel"
    bash -c "source '$work/ci/lib/bazel.sh'; PATH='$work/bazel'; find_bazel; run_bazel version" >"$work/out" 2>&1
}

another_bazel_is_passed_over() {
    ! chosen_bazel 9.0.0 || fail 'it takes Bazel 9'
    prints 'needs Bazel 7, or micromamba to install it; the PATH has bazel 9.0.0'
    install -D /dev/stdin "$work/build/tools/bazel-7.7.1/bin/bazel-real" <<<$'#!/bin/sh\necho our own'
    chosen_bazel 4.2.3 || fail 'Bazel 4 hides the installed Bazel'
    prints 'our own'
    chosen_bazel 7.4.1 || fail 'it refuses Bazel 7'
    [[ $(<"$work/out") == 'bazel 7.4.1' ]] || fail "it passes over the user's Bazel 7"
}

a_release_refuses_an_early_go() {
    install -D /dev/stdin "$work/cabi/eventbroker.h" <<<'#define EB_VERSION "1.2.3"'
    echo '## [1.2.3] - 2030-01-01' >"$work/CHANGELOG.md"
    install -D /dev/stdin "$work/early/go" <<<$'#!/bin/sh\necho go version go1.27.0 linux/amd64'
    local system
    for system in linux darwin; do
        ! OSTYPE=$system PATH=$work/early:$PATH copied release v1.2.3 || fail "on $system, a release begins with Go 1.27.0"
        prints 'a release needs Go 1.'
    done
}

main() {
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    checkout=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
    mkdir "$work/bin" "$work/ci"
    find "$checkout/ci" -mindepth 1 -maxdepth 1 ! -name suites -exec cp -R {} "$work/ci" \;
    install -D -t "$work/ci/suites/released" "$checkout/ci/suites/released/releases.txt"
    cp "$checkout/go.mod" "$work"
    printf '#!/bin/sh\necho 1000\n' >"$work/bin/id"
    printf '#!/bin/sh\nexit 1\n' >"$work/bin/apt-get"
    chmod +x "$work/bin"/*
    a_failed_step_fails_the_run
    a_failed_build_ends_the_run
    a_step_fails_with_any_of_its_commands
    a_step_sees_the_variables_of_its_caller
    a_good_step_prints_one_line
    mistyped_arguments_start_nothing
    another_bazel_is_passed_over
    a_release_refuses_an_early_go
    missing_packages_are_named_at_once
    old_tools_are_replaced_only_with_micromamba
    an_old_jdk_is_passed_over
    the_workflows_run_every_job
    : >"$work/ci/lib/packages.txt"
    the_run_ends_with_the_slowest_steps
    seeds_choose_each_variant_in_turn
    jobs_run_at_the_same_time
    steps_ignore_no_more_signals_than_their_caller
    soak_counts_rounds_and_prints_seeds
    conform_builds_and_runs_the_chosen_surfaces
    a_failed_build_leaves_no_old_report
}

main "$@"
