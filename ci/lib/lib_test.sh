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

a_good_step_prints_one_line() {
    step_runs 'echo hidden'
    copied test 'Commands: tests' || fail 'a run fails though its steps passed'
    prints 'ok   Commands: tests'
    prints '1 passed, 0 failed'
    ! grep -q hidden "$work/out" || fail 'a good step is not quiet'
}

the_run_ends_with_the_slowest_steps() {
    : >"$work/ci/lib/packages.txt"
    cat >"$work/ci/prove" <<'END'
#!/usr/bin/env bash
source "${0%/*}/lib.sh"
source "$root/ci/lib/steps.sh"
unable() { echo no tool && exit $exit_skipped; }
steps() {
    for n in {1..11}; do "$1" always "" "step $n" true; done
    "$1" always "" unable unable
    "$1" all "" long false
}
durations=("  999 s  an earlier step")
run_steps "$@"
END
    copied prove || fail 'a run fails though no step failed'
    prints 'SKIP unable: no tool'
    prints '11 passed, 0 failed, 1 skipped'
    [[ $(grep -cE '^ +[0-9]+ s  ' "$work/out") -eq 10 ]] || fail 'it does not list ten steps'
    grep -A1 '^The slowest' "$work/out" | grep -q 'an earlier step' || fail 'the slowest step is not the first'
    ! copied prove --all || fail '--all leaves out a step'
}

# A mistyped argument or --help must not start a long command.
mistyped_arguments_start_nothing() {
    local name
    ! copied test 'Pyhton' || fail 'a step that does not exist passes'
    prints 'no step is called "Pyhton"'
    for name in test prove released bare bazel bench kafka; do
        copied "$name" --help || fail "ci/$name has no help"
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

an_old_jdk_is_passed_over() {
    local version
    for version in 21.0.4 22; do
        install -D /dev/null "$work/jdk $version/bin/javac"
        echo "JAVA_VERSION=\"$version\"" >"$work/jdk $version/release"
    done
    JAVA_HOME="$work/jdk 21.0.4" PATH="$work/jdk 21.0.4/bin:$work/jdk 22/bin:$PATH" \
        bash -c "source '$work/ci/lib/lib.sh'; find_jdk; command -v javac" >"$work/out" 2>&1 || fail 'it finds no JDK'
    prints 'jdk 22/bin/javac'
}

# The command `bazel` of a GitHub runner is Bazelisk.
another_bazel_is_passed_over() {
    local lib="source '$work/ci/lib/bazel4.sh'; PATH='$work/bazel'"
    install -D /dev/stdin "$work/bazel/bazel" <<<$'#!/bin/sh\necho Bazelisk'
    ln -s "$(command -v grep)" "$work/bazel"
    bash -c "$lib; missing_packages bazel" >"$work/out" 2>&1
    prints bazel-bootstrap
    install /dev/stdin "$work/bazel/bazel-4" <<<$'#!/bin/sh\necho Debian'
    bash -c "$lib; bazel4 version" >"$work/out" 2>&1
    prints Debian
}

a_release_refuses_an_early_go() {
    install -D /dev/stdin "$work/cabi/eventbroker.h" <<<'#define EB_VERSION "1.2.3"'
    echo '## [1.2.3] - 2030-01-01' >"$work/CHANGELOG.md"
    install -D /dev/stdin "$work/early/go" <<<$'#!/bin/sh\necho go version go1.26.0 linux/amd64'
    ! PATH=$work/early:$PATH copied release v1.2.3 || fail 'a release begins with Go 1.26.0'
    prints 'a release needs Go'
}

main() {
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    cp -r "$(dirname "${BASH_SOURCE[0]}")/.." "$work/ci"
    cp "$(dirname "${BASH_SOURCE[0]}")/../../go.mod" "$work"
    mkdir "$work/bin"
    printf '#!/bin/sh\necho 1000\n' >"$work/bin/id"
    printf '#!/bin/sh\nexit 1\n' >"$work/bin/apt-get"
    chmod +x "$work/bin"/*
    a_failed_step_fails_the_run
    a_failed_build_ends_the_run
    a_step_fails_with_any_of_its_commands
    a_good_step_prints_one_line
    mistyped_arguments_start_nothing
    another_bazel_is_passed_over
    a_release_refuses_an_early_go
    missing_packages_are_named_at_once
    an_old_jdk_is_passed_over
    the_run_ends_with_the_slowest_steps # last, because it replaces ci/prove
}

main "$@"
