# The tests of C and C++, plain and under sanitizers; sourced after kit.sh.
# shellcheck shell=bash disable=SC2154

# cpp_clang compiles all headers with Clang, which refuses some code that GCC accepts.
cpp_clang() {
    local standard folder=$build/clang
    install_zig
    mkdir -p "$folder"
    (cd bindings/cpp/include && printf '#include <%s>\n' eventbroker/*.hpp) >"$folder/headers.cpp"
    for standard in 17 20 23; do
        "$build/venv/bin/python" -m ziglang c++ -std=c++$standard -Wall -Wextra -Wpedantic -Werror \
            -Ibindings/cpp/include -Icabi -c "$folder/headers.cpp" -o "$folder/headers.o"
    done
}

c_storm() { # ROUNDS
    cmake -S cabi/test -B "$build/test-c" -G Ninja -DEVENTBROKER_LIBRARY_DIR="$build/lib"
    cmake --build "$build/test-c" --target run_signals
    "$build/test-c/run_signals" "$1"
}

# cpp_build TARGET: builds one target of the C++ tests in build/test-cpp.
cpp_build() {
    cmake -S bindings/cpp -B "$build/test-cpp" -G Ninja -DEVENTBROKER_LIBRARY_DIR="$build/lib"
    cmake --build "$build/test-cpp" --target "$1"
}

cpp_signal_handlers() { # RUNS
    cpp_build signal_handlers
    "$build/test-cpp/tests/signal_handlers" "$1"
}

cpp_tests() { # OPTION...
    cpp_build cpp_test
    "$build/test-cpp/tests/cpp_test" "$@"
}

# with_cmake FOLDER SOURCE LIBRARY [OPTION]...: configures, builds and runs a test
# suite against the library in build/LIBRARY.
with_cmake() {
    local folder=$build/$1 source=$2 library=$build/$3
    shift 3
    cmake -S "$source" -B "$folder" -G Ninja -DEVENTBROKER_LIBRARY_DIR="$library" "$@"
    cmake --build "$folder"
    ctest --test-dir "$folder" --output-on-failure --no-tests=error
}

# with_address_sanitizer FOLDER SOURCE: compiles the tests once and runs them twice:
# with the library that users have, and with a library that the sanitizer checks as well.
with_address_sanitizer() {
    local sanitize=-DEVENTBROKER_SANITIZE=address,undefined
    cabi/build.sh build/lib-asan -asan
    with_cmake "$1-asan" "$2" lib $sanitize -DEVENTBROKER_LIBRARY_ASAN=OFF
    with_cmake "$1-asan" "$2" lib-asan $sanitize -DEVENTBROKER_LIBRARY_ASAN=ON
}

# with_thread_sanitizer FOLDER SOURCE: runs the tests with both libraries, too.
with_thread_sanitizer() {
    CGO_CFLAGS=-fsanitize=thread CGO_LDFLAGS=-fsanitize=thread cabi/build.sh build/lib-tsan
    with_cmake "$1-tsan" "$2" lib -DEVENTBROKER_SANITIZE=thread
    with_cmake "$1-tsan" "$2" lib-tsan -DEVENTBROKER_SANITIZE=thread
}
