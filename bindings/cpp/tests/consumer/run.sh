#!/usr/bin/env bash
# Installs the binding, moves the installed files to another folder, and builds programs
# that use it with CMake, with pkg-config and with the compiler alone.
set -euo pipefail

need() {
    command -v "$1" >/dev/null || { echo "run.sh: $1 is missing; install it with: apt-get install $2" >&2; exit 1; }
}

# run PROGRAM WANT: fails unless the program prints WANT.
run() {
    local got
    got=$("$1") || { echo "run.sh: $1 failed" >&2; exit 1; }
    [[ $got == "$2" ]] || { echo "run.sh: $1 printed '$got', not '$2'" >&2; exit 1; }
}

declare -A prints=([c]='0 0 a' [cpp]='BrokerRecord("orders", 0, 0, "a")')

install_and_move() {
    cmake -S "$binding" -B "$work/build" -DEVENTBROKER_TESTS=OFF -DEVENTBROKER_LIBRARY_DIR="$library_dir" \
        -DCMAKE_INSTALL_LIBDIR=lib
    cmake --install "$work/build" --prefix "$work/installed"
    mv "$work/installed" "$moved"
    cp "$binding/cmake/archive.cmake" "$moved/CMakeLists.txt" # as in the release archive
}

with_find_package() {
    cmake -S "$here/c" -B "$work/c" -DCMAKE_PREFIX_PATH="$moved"
    cmake --build "$work/c"
    run "$work/c/consumer" "${prints[c]}"
}

# with_cpp_subfolder NAME OPTION...
with_cpp_subfolder() {
    cmake -S "$here/c" -B "$work/$1" -DMIXED=ON "${@:2}"
    cmake --build "$work/$1"
    run "$work/$1/consumer" "${prints[c]}"
    run "$work/$1/tests/cpp_consumer" "${prints[cpp]}"
}

# with_cmake NAME [OPTION]...: also installs the program, which takes only the library along.
with_cmake() {
    local project=$work/$1 files
    cmake -S "$here/cpp" -B "$project" "${@:2}"
    cmake --build "$project"
    run "$project/consumer" "${prints[cpp]}"
    cmake --install "$project" --prefix "$project/installed"
    rm "$project/consumer"
    run "$project/installed/bin/consumer" "${prints[cpp]}"
    files=$(cd "$project/installed" && find . -type f | sort | tr '\n' ' ')
    [[ $files == './bin/consumer ./lib/libeventbroker.so.2 ' ]] || { echo "run.sh: installed $files" >&2; exit 1; }
}

# Installing builds the library if its folder has none.
install_without_library() {
    cmake -S "$binding" -B "$work/unbuilt" -DEVENTBROKER_TESTS=OFF -DEVENTBROKER_LIBRARY_DIR="$work/no library" \
        -DCMAKE_INSTALL_LIBDIR=lib
    cmake --install "$work/unbuilt" --prefix "$work/unbuilt/installed"
    cmp "$work/no library/libeventbroker.so.2" "$work/unbuilt/installed/lib/libeventbroker.so.2"
}

# with_compiler [FLAG]...
with_compiler() {
    c++ -std=c++23 "$here/cpp/main.cpp" "$@" "-Wl,-rpath,$moved/lib" -o "$work/program"
    run "$work/program" "${prints[cpp]}"
    cc -std=c23 -Wall -Wextra -Wpedantic -Werror "$here/c/main.c" "$@" "-Wl,-rpath,$moved/lib" -o "$work/program"
    run "$work/program" "${prints[c]}"
}

# with_absolute NAME: installs with an absolute CMAKE_INSTALL_NAME, as some package managers do.
with_absolute() {
    local folder="$work/absolute $1" flags
    cmake -S "$binding" -B "$folder/build" -DEVENTBROKER_TESTS=OFF -DEVENTBROKER_LIBRARY_DIR="$library_dir" \
        -DCMAKE_INSTALL_PREFIX="$folder/prefix" "-DCMAKE_INSTALL_$1=$folder/elsewhere"
    cmake --install "$folder/build"
    flags=$(PKG_CONFIG_PATH=$(find "$folder" -name pkgconfig) pkg-config --cflags --libs eventbroker)
    eval "with_compiler $flags"
}

# The installed files would name a prefix that has no headers.
another_prefix_is_refused() {
    local output
    output=$(cmake --install "$work/absolute LIBDIR/build" --prefix "$work/another" 2>&1) || true
    [[ $output == *'LIBDIR is absolute'* && ! -e $work/another ]] || { echo "run.sh: --prefix gave: $output" >&2; exit 1; }
}

main() {
    [[ $# -le 1 ]] || { echo "usage: run.sh [FOLDER OF libeventbroker.so.2]" >&2; exit 2; }
    need cmake cmake
    need c++ g++
    need pkg-config pkgconf
    here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
    binding=$(cd "$here/../.." && pwd)
    library_dir=${1:-$binding/../../build/lib}
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    moved="$work/moved to/another folder"
    mkdir "$work/moved to"
    install_and_move
    install_without_library
    with_find_package
    with_cpp_subfolder mixed-package -DCMAKE_PREFIX_PATH="$moved"
    with_cpp_subfolder mixed-checkout -DSOURCE="$binding" -DEVENTBROKER_LIBRARY_DIR="$moved/lib"
    with_cmake package -DCMAKE_PREFIX_PATH="$moved"
    with_cmake archive -DSOURCE="$moved"
    with_cmake checkout -DSOURCE="$binding"
    with_compiler "-I$moved/include" "-L$moved/lib" -leventbroker
    eval "with_compiler $(PKG_CONFIG_PATH="$moved/lib/pkgconfig" pkg-config --cflags --libs eventbroker)" # may contain spaces
    with_absolute INCLUDEDIR
    with_absolute LIBDIR
    another_prefix_is_refused
}

main "$@"
