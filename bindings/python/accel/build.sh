#!/usr/bin/env bash
# Builds the accelerator, _accel.abi3.so, into a folder. It works with Python 3.10 and
# later, except free-threaded builds. The package works without the accelerator, too.
set -euo pipefail

usage() {
    echo "usage: accel/build.sh FOLDER [PYTHON]" >&2
    exit 2
}

unable() {
    echo "accel/build.sh: $1" >&2
    exit 1
}

main() {
    [[ $# -ge 1 && $# -le 2 && $1 != -* ]] || usage
    local here headers include python=${2:-python3}
    here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
    headers=$here/../../../cabi
    [[ -d $headers ]] || headers=$here/../go/cabi # in an sdist
    "$python" -c 'import sys; sys.exit("t" in sys.abiflags)' || unable 'it needs a Python that is not free-threaded'
    include=$("$python" -c 'import sysconfig; print(sysconfig.get_path("include"))')
    [[ ${CC-} ]] || command -v gcc >/dev/null || unable 'gcc is missing; install it with: apt-get install gcc libc6-dev'
    [[ -f $include/Python.h ]] || unable 'Python.h is missing; install it with: apt-get install python3-dev'
    mkdir -p "$1"
    work=$(mktemp -d "$1/.accel.XXXXXX")
    trap 'rm -rf "$work"' EXIT
    local linker=''
    [[ $(uname) != Darwin ]] || linker='-undefined dynamic_lookup' # Python has these functions
    # CC may contain options. The file is replaced in one step, because a running program may use it.
    # shellcheck disable=SC2086
    ${CC:-gcc} -std=gnu11 -O2 -g0 -Wall -Wextra -fPIC -shared -fvisibility=hidden -isystem "$include" \
        -I "$headers" "$here"/*.c $linker -o "$work/_accel.abi3.so"
    mv -f "$work/_accel.abi3.so" "$1"
}

main "$@"
