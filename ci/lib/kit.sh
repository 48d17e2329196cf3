# Builds the kit, and the library and bindings that it tests; sourced, not run.
# shellcheck shell=bash disable=SC2154
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

# The surfaces that build_kit builds, each after a comma. Empty means all.
only_surfaces=''

# builds LANGUAGES: reports whether a surface is built in one of these languages, which | separates. An adapter of the
# user may call any of them.
builds() { [[ ! $only_surfaces || $only_surfaces, =~ ,($1|adapter)[,-] ]]; }

# default_surfaces prints each language, Python's accelerator and the file. It requires build_kit.
default_surfaces() {
    local java=,java
    if [[ ! -e $kit/bin/adapter-java && ! -e $kit/bin/adapter-java.args ]]; then
        java=''
        echo 'Java is left out, because it needs JDK 25 or later' >&2
    fi
    echo "go,c,python,python-c,cpp$java,file"
}

library() { for_target "$root/cabi/build.sh" "$kit/lib"; }

# The concurrent cases use a library that counts the calls that overlap.
counting_library() { for_target "$root/cabi/build.sh" "$kit/lib-ebtest" -tags ebtest; }

# Go links faster without debug information.
go_program() { for_target go build -ldflags=-w "$@"; }

kit_programs() {
    cd "$root"
    go_program -o "$kit/bin/conform$exe" ./conformance/cmd/conform
    go_program -o "$kit/bin/adapter-go$exe" ./conformance/adapters/go
    native_adapters
}

# native_adapters [TARGET]: builds the adapters for C and C++. The target `objects` needs no library.
native_adapters() {
    builds 'c|cpp' || return 0
    [[ -e $kit/native/build.ninja ]] || for_target cmake -S "$root/conformance/adapters" -B "$kit/native" "${cmake_options[@]}"
    cmake --build "$kit/native" --target "${1:-all}"
}

# accelerator builds it into Python's package if its sources or the built file have changed. It waits for
# Python's tests in other jobs, because they copy and compare the files of the package.
accelerator() {
    local package=bindings/python/src/eventbroker file=_accel.abi3.so inputs
    [[ ! $exe ]] || file=_accel.pyd
    cd "$root"
    inputs=(bindings/python/accel/*.* cabi/eventbroker.h "$package/$file")
    ! cksum "${inputs[@]}" 2>/dev/null | cmp -s - "$build/$file.hashes" || return 0
    {
        [[ $OSTYPE != linux* ]] || flock 9
        CC="${CC:-gcc} -Werror" bindings/python/accel/build.sh "$package" "$python"
    } 9>"$build/python.lock"
    cksum "${inputs[@]}" >"$build/$file.hashes"
}

# java_release prints the version that the classes are compiled for. Under Wine, the JDK may be older than we require.
java_release() {
    local version=25
    [[ ! $exe || $OSTYPE != linux* ]] || version=$(jdk_version "$wine_jdk")
    echo $((version < 25 ? version : 25))
}

# java_adapter compiles the binding and its adapter if they have changed, and writes the file
# that starts them. Without a JDK it removes that file, and conform leaves Java out.
java_adapter() {
    local classes=$kit/adapter-java sources hashes
    find_jdk || { rm -f "$kit"/bin/adapter-java* && return; }
    mkdir -p "$kit/bin"
    cd "$root"
    lines sources < <(find bindings/java/src/main/java/io conformance/adapters/java -name '*.java' | sort)
    hashes=$(java_release && cksum "${sources[@]}" "$GSON_JAR")
    if [[ $hashes != "$(cat "$classes/hashes" 2>/dev/null)" ]]; then
        rm -rf "$classes"
        # Exempt: the jar of Gson is not ours (path, classfile).
        javac -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC --release "$(java_release)" \
            -Xlint:all,-restricted,-path,-classfile -Werror -cp "$GSON_JAR" -d "$classes" "${sources[@]}"
        echo "$hashes" >"$classes/hashes"
    fi
    # -Xlog keeps warnings of the JVM out of the protocol. The -XX options make short runs faster.
    write_java_starter --enable-native-access=ALL-UNNAMED -Xlog:disable -Xlog:all=warning:stderr \
        -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
}

# cluster_programs takes the server from the module of the benchmarks, so that users of the
# project do not download it. Its version is not the latest, because replicas refuse three servers of 2.15.
cluster_programs() {
    cd "$root"
    (cd ci/suites/bench && go_program -o "$kit/bin/nats-server$exe" github.com/nats-io/nats-server/v2)
    go_program -o "$kit/bin/eventbroker-replica$exe" ./broker/cluster/cmd/eventbroker-replica
    go_program -o "$kit/bin/adapter-cluster$exe" -tags cluster ./conformance/adapters/go
}

# with_more_memory COMMAND...: lets Go's programs collect garbage less often, which saves processor time.
with_more_memory() { GOGC=400 "$@"; }

conform_run() { with_more_memory "$build/bin/conform" run "$@"; }

# The surfaces that open a file from the other languages.
# shellcheck disable=SC2034 # the tables of steps use it
bindings_on_file=c-file,python-file,python-c-file,python-async-file,cpp-file,java-file

# with_cluster COMMAND...: runs tests that start servers and replicas. Without these variables,
# such tests are skipped. It requires `needs cluster`.
with_cluster() {
    cluster_programs
    NATS_SERVER=$kit/bin/nats-server$exe EVENTBROKER_REPLICA=$kit/bin/eventbroker-replica$exe "$@"
}

# together FIRST SECOND: runs two commands at the same time, and fails if either fails. It is a pipe,
# because Ctrl-C does not reach a background process.
together() { "$1" >&2 | "$2"; }

# bindings compiles all that needs no library.
bindings() {
    native_adapters objects
    ! builds python || for_target accelerator
    ! builds java || java_adapter
}

# build_kit prints to standard error, because standard output belongs to its caller.
build_kit() {
    {
        step "build${exe:+ for Windows}: the library and the bindings" together library bindings
        step "build${exe:+ for Windows}: the kit and its adapters" together counting_library kit_programs
    } >&2
}
