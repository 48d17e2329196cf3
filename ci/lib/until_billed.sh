#!/usr/bin/env bash
# Runs a command that may start the worker of a README: until_billed.sh COMMAND...
# The worker gets SIGTERM when it has billed the book, and must then succeed. Ctrl-C would not do, because a shell's
# background jobs ignore it. This script needs no other file, so that ci/bare can copy it.
set -euo pipefail

# innermost PID: prints the last descendant of the process, such as the program of `go run`.
innermost() {
    local child
    child=$(grep -ls "^PPid:\s*$1$" /proc/[0-9]*/status | cut -d/ -f3) || true
    if [[ $child ]]; then innermost "$child"; else echo "$1"; fi
}

# terminate PID: waits until the process catches SIGTERM, because a service may print before the call of run.
terminate() {
    local caught
    while caught=$(grep SigCgt "/proc/$1/status" | cut -f2) && ((!(0x$caught & 1 << 14))); do
        sleep 0.01
    done
    kill -TERM "$1"
}

exec 3< <(BROKER=memory: PYTHONUNBUFFERED=1 exec "$@" </dev/null)
command=$!
while IFS= read -r -u 3 line; do
    echo "$line"
    [[ $line != 'billed book' ]] || terminate "$(innermost "$command")"
done
wait "$command"
