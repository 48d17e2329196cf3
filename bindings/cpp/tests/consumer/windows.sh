#!/usr/bin/env bash
# Like run.sh, but builds the programs with MinGW for Windows, and runs them under Wine.
set -euo pipefail

declare -A prints=([c]='0 0 a' [cpp]='BrokerRecord("orders", 0, 0, "a")')

fail() {
    echo "windows.sh: $1" >&2
    exit 1
}

# run PROGRAM WANT: fails unless the program prints WANT.
run() {
    local got
    got=$(WINE_SECONDS=120 "$repository/ci/wine" "$1") || fail "$1 failed"
    [[ $got == "$2"$'\r' ]] || fail "$1 printed '$got', not '$2'"
}

# configure SOURCE NAME [OPTION]...
configure() {
    CC=x86_64-w64-mingw32-gcc CXX=x86_64-w64-mingw32-g++ LDFLAGS=-static \
        cmake -S "$1" -B "$work/$2" -G Ninja -DCMAKE_SYSTEM_NAME=Windows "${@:3}"
}

install_and_move() {
    configure "$binding" build -DEVENTBROKER_TESTS=OFF -DEVENTBROKER_LIBRARY_DIR="$library_dir"
    cmake --install "$work/build" --prefix "$work/installed"
    mv "$work/installed" "$moved"
    cp "$binding/cmake/archive.cmake" "$moved/CMakeLists.txt" # as in the release archive
}

# with_cmake LANGUAGE NAME [OPTION]...
with_cmake() {
    configure "$here/$1" "${@:2}"
    cmake --build "$work/$2"
    run "$work/$2/consumer.exe" "${prints[$1]}"
}

installs_the_dll() {
    cmake --install "$work/checkout" --prefix "$work/program"
    run "$work/program/bin/consumer.exe" "${prints[cpp]}"
}

with_pkg_config() {
    local flags
    flags=$(PKG_CONFIG_PATH="$moved/lib/pkgconfig" pkg-config --cflags --libs eventbroker) # contains spaces
    eval "x86_64-w64-mingw32-gcc \"\$here/c/main.c\" $flags -o \"\$work/plain.exe\""
    WINEPATH=Z:$moved/bin run "$work/plain.exe" "${prints[c]}"
}

# is_refused TEXT COMMAND...
is_refused() {
    local output
    if output=$("${@:2}" 2>&1); then fail "${*:2} has succeeded"; fi
    [[ $(tr -s ' \n' ' ' <<<"$output") == *"$1"* ]] || fail "${*:2} gave: $output"
}

other_systems_are_refused() {
    is_refused 'this is FreeBSD' cmake -S "$binding" -B "$work/bsd" -DCMAKE_SYSTEM_NAME=FreeBSD
    is_refused 'this is Windows on aarch64' configure "$binding" arm -DCMAKE_C_FLAGS=-D__aarch64__
    is_refused 'is for Windows; the project is for Linux' cmake -S "$here/c" -B "$work/linux" -DCMAKE_PREFIX_PATH="$moved"
    is_refused 'is for Windows; the project is for Linux' cmake -S "$here/cpp" -B "$work/linux archive" -DSOURCE="$moved"
}

main() {
    [[ $# -le 1 ]] || { echo "usage: windows.sh [FOLDER OF eventbroker-2.dll]" >&2; exit 2; }
    here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
    binding=$(cd "$here/../.." && pwd)
    repository=$(cd "$binding/../.." && pwd)
    library_dir=${1:-$repository/build/windows/lib}
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    moved="$work/another folder"
    install_and_move
    other_systems_are_refused
    with_pkg_config
    with_cmake c package -DCMAKE_PREFIX_PATH="$moved"
    with_cmake cpp archive -DSOURCE="$moved"
    with_cmake cpp release -DSOURCE="$binding" -DEVENTBROKER_LIBRARY_DIR="$moved/lib"
    cmp "$moved/bin/eventbroker-2.dll" "$work/release/eventbroker-2.dll"
    [[ ! -e $moved/lib/eventbroker-2.dll ]] || fail 'Go has built the DLL, although the release has one'
    with_cmake cpp checkout -DSOURCE="$binding"
    installs_the_dll
}

main "$@"
