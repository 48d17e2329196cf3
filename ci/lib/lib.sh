# Shared by the commands in ci; sourced, not run.
# shellcheck shell=bash
#
# ci/conform and the files that it sources must run with the Bash 3.2 and the tools of macOS.
set -euo pipefail

# Settings of the user that would change what these commands build, or where.
unset CDPATH
export GOWORK=off PIP_USER=0
unset PYTHONDONTWRITEBYTECODE # otherwise every start of Python compiles the binding again

# Go compiles every package again for each set of flags. The first two compile as cabi/buildlib does for
# the library. Without debug information, the compiler needs a tenth less time.
library_flags='-trimpath -buildmode=pie -gcflags=all=-dwarf=false'

# With more memory, the compiler needs a sixth less time. Only Go's tools get these variables, because tests measure the heap.
# shellcheck disable=SC2089 # Go reads the quotes
[[ $OSTYPE != linux* ]] || library_flags+=" '-toolexec=/usr/bin/env GOGC=1600 GOMEMLIMIT=2GiB'"

# compile_once lets all later builds, tests and linters of Go share the library's packages. It requires `needs`.
# shellcheck disable=SC2090
compile_once() {
    GOFLAGS="$(go env GOFLAGS) $library_flags"
    export GOFLAGS
}

# use_users_flags undoes compile_once.
use_users_flags() { [[ ${GOFLAGS-} != *"$library_flags" ]] || GOFLAGS=${GOFLAGS%"$library_flags"}; }

use_users_flags # because another command may have started this one

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd -P)
build=$root/build
logs=$build/logs
terminal=''
[[ ! -t 2 || ${TERM-dumb} == dumb ]] || terminal=yes

# Git refuses a checkout that belongs to another user, as it does when root runs
# these commands in a container. Go asks Git for the version that it builds.
export GIT_CONFIG_COUNT=1 GIT_CONFIG_KEY_0=safe.directory GIT_CONFIG_VALUE_0=$root

# Ctrl-C ends the command, even if the step that it interrupts handles it.
trap 'exit 130' INT

die() {
    echo "ci/$(basename "$0"): $*" >&2
    exit 1
}

source "$root/ci/lib/needs.sh"

# only_on_linux ends a command that needs the tools of GNU or Debian.
only_on_linux() { [[ $OSTYPE == linux* ]] || die "needs Linux; this is $OSTYPE, where ci/conform runs the cases"; }

# helps ARGUMENT...: prints the command's first comment and ends if an argument asks for help.
helps() {
    [[ " $* " == *' -h '* || " $* " == *' --help '* ]] || return 0
    sed -n '2,/^[^#]/s/^# \{0,1\}//p' "$0"
    exit
}

# takes_none ARGUMENT...: refuses arguments, except --help.
takes_none() {
    helps "$@"
    [[ $# -eq 0 ]] || die 'takes no arguments except --help'
}

# copy_tree REPOSITORY: commits this tree there as it is, with changes and new files.
copy_tree() (
    git init --quiet --bare --initial-branch=main "$1" # a clone would fail if the tree belongs to another user
    export GIT_DIR=$1 GIT_WORK_TREE=$root
    git add --all
    git -c user.name=copy -c user.email=copy@localhost commit --quiet --no-gpg-sign --message='The tree as it is'
)

# released_commits prints the commit of each release, oldest first.
released_commits() { awk '/^[^#]/ { print $1 }' "$root/ci/suites/released/releases.txt"; }

# readme LANGUAGE [PAGE]: prints the first block in this language of the page, by default the README.
readme() {
    awk -v fence="\`\`\`$1" '
        inside && /^```/ { exit }
        inside { print }
        $0 == fence { inside = 1 }' "$root/${2:-README.md}"
}

# A step exits with this code if the machine cannot run it. Its last line says why.
exit_skipped=177

# Each step of this run adds a line to this file: its wall time and CPU time in seconds, its exit code and its title.
# The CPU time lacks the servers of Bazel and Wine, because they are no children of the step.
times=$build/times/${0##*/}-$(date +%Y%m%d-%H%M%S)-$$.tsv

# step TITLE COMMAND...: runs the command and prints one line. The command's output
# goes to a log and is printed if it fails.
# The command runs in a subshell of its own, because Bash ignores errexit inside
# `function || status=$?`: the function would go on after a failed command. The same
# happens in `step ... || ...`, so write that only if the step is a single command.
step() {
    local title=$1 log=$logs/${1//[^A-Za-z0-9]/-}.log options=$- TIMEFORMAT='%0R %0U %0S' progress status
    shift
    mkdir -p "$logs" "${times%/*}"
    : >"$log"
    show_progress "$title" "$log" &
    progress=$!
    set +e
    { time { (set -e && "$@") >"$log" 2>&1; }; } 2>"$log.$$"
    status=$?
    { kill "$progress" && wait "$progress"; } 2>/dev/null
    [[ $options != *e* ]] || set -e
    [[ ! $terminal ]] || printf '\r\033[K' >&2
    local wall user system took # only here, because they would hide the caller's variables from the command
    read -r wall user system < <(tail -n 1 "$log.$$") # an earlier line may report a signal
    rm "$log.$$"
    printf '%d\t%d\t%d\t%s\n' "$wall" $((user + system)) $status "$title" >>"$times"
    took="$wall s, CPU $((user + system)) s"
    if [[ $status -eq $exit_skipped ]]; then
        echo "SKIP $title: $(tail -n 1 "$log")"
    elif [[ $status -ne 0 ]]; then
        cat "$log" >&2
        echo "FAIL $title: exit code $status, after $took (log: ${log#"$root/"})" >&2
    else
        echo "ok   $title ($took)"
    fi
    return $status
}

# show_progress TITLE LOG: shows every second how long a step has been running and the last line of
# its log. Steps that run at the same time take turns. Without a terminal it prints a line a minute.
show_progress() {
    local began=$SECONDS minute=1 passed line
    while sleep 1 >/dev/null 2>&1 && kill -0 $$ 2>/dev/null; do # stops when the main shell is gone, even if it was killed
        passed=$((SECONDS - began))
        if [[ $terminal ]]; then
            ((SECONDS / 3 % ${workers:-1} == ${worker:-0})) || continue
            line="     $1 ($passed s) $(tail -c 200 "$2" | tail -n 1 | tr -cd '[:print:]')"
            printf '\r\033[K%s' "${line:0:79}" >&2
        elif ((passed >= 60 * minute)); then
            echo "     $1: running for $((minute++)) min" >&2
        fi
    done
}
