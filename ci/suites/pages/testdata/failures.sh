# Shared by the scripts in blocks/errors.yaml. Each runs in a new folder. $ROOT is the
# checkout, $LIB the folder of the library, $PYTHON the interpreter, and $APP a program
# that is linked with the library but cannot find it.
# shellcheck shell=bash
set -euo pipefail
export CMAKE_GENERATOR=Ninja

# py PROGRAM: runs it with Python; - reads the program from standard input.
py() {
    # With a limit of the file size, Python could leave half a file of bytecode to the other tests.
    [[ $(ulimit -f) == unlimited ]] || export PYTHONDONTWRITEBYTECODE=1
    if [[ $1 == - ]]; then "$PYTHON" -; else "$PYTHON" -c "$1"; fi
}

# program: prints the source of a program that makes a broker.
program() { echo '#include <eventbroker/broker.hpp>
    int main() { eventbroker::EventBroker b(1); b.create("t", 1); }'; }

# cpp FLAG...: compiles standard input to ./app.
cpp() { c++ -std=c++23 -x c++ - -x none -o app -I"$ROOT/cabi" -I"$ROOT/bindings/cpp/include" "$@"; }

# Functions that the program needs besides, for a library that lacks one.
export others='void eb_event_new(void) {} void eb_event_close(void) {} void eb_last_error(void) {} void eb_strerror(void) {}
    void eb_next_log(void) {} void eb_report_unhandled_at_exit(void) {}'

# library SOURCE FLAG...: builds a different library with the same name.
library() {
    echo "$1" | gcc -x c -shared -o libeventbroker.so.2 - -Wl,-soname,libeventbroker.so.2 \
        -Wl,--version-script="$ROOT/cabi/eventbroker.map" "${@:2}"
}

# another_processor: makes a copy of the library that claims to be for RISC-V.
another_processor() {
    cp "$LIB/libeventbroker.so.2" .
    printf '\xf3\x00' | dd of=libeventbroker.so.2 bs=1 seek=18 conv=notrunc status=none
}

# newer_glibc: makes a copy of the library that needs a future glibc.
newer_glibc() { LC_ALL=C sed 's/GLIBC_2\.34/GLIBC_2.94/g' "$LIB/libeventbroker.so.2" >libeventbroker.so.2; }

# project COMMAND: writes a CMake project that runs the command.
project() { printf 'cmake_minimum_required(VERSION 4.4)\nproject(app LANGUAGES CXX)\n%s\n' "$1" >CMakeLists.txt; }

# without TOOL: fills ./bin with what cabi/build.sh looks for, except this tool.
without() {
    local tool
    mkdir bin
    for tool in bash go gcc; do
        [[ $tool == "$1" ]] || ln -s "$(command -v "$tool")" bin/ 2>/dev/null || true
    done
}

# old_go: puts a program first on the PATH that has the version of Debian 12's Go.
old_go() {
    printf '#!/bin/sh\necho go version go1.19.8 linux/amd64\n' >go
    chmod +x go
    PATH=$PWD:$PATH
}
