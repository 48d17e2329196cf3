#!/usr/bin/env bash
# Runs the corpus on a binding, and prints lines "CALLS CLASS.METHOD" for the methods of its brokers and handles.
# A method may have several lines, one for each process.
#
#   count.sh python|cpp|java
# shellcheck source=ci/lib/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/../../../ci/lib/lib.sh"

here=conformance/strength/reach
work=$build/reach/${1-}
export EVENTBROKER_LIBRARY=$build/lib/libeventbroker.so.1 LD_LIBRARY_PATH=$build/lib

# run_corpus NAME=COMMAND...: runs the cases on each adapter, with and without handles. It leaves out the concurrent
# cases, because those notice a bent value only by chance.
run_corpus() {
    local adapter adapters=() ids
    for adapter in "$@"; do
        adapters+=(--adapter "$adapter" --adapter "${adapter/=/-handles=} --handles")
    done
    mapfile -t ids < <(build/bin/conform list | awk 'NR > 1 && $1 !~ /concurrent-/ { print $1 }')
    build/bin/conform run --timeout 5m "${adapters[@]}" "${ids[@]}" >&2
}

count_python() {
    local adapter="python3 $here/count.py"
    rm -f "$work"/*.txt
    REACH_FOLDER=$work PYTHONPATH=bindings/python/src EVENTBROKER_PURE=1 run_corpus "python=$adapter" "python-async=$adapter --async"
    cat "$work"/*.txt
}

count_cpp() {
    local classes='(detail::Deprecated)?(Topic|Consumer)|Broker|EventBroker|MessageBroker|PubSub|Subscription|Assignment'
    {
        cmake -S conformance/adapters -B "$work" -G Ninja -DCMAKE_CXX_COMPILER=g++ -DCMAKE_CXX_FLAGS=--coverage \
            "-DCMAKE_RUNTIME_OUTPUT_DIRECTORY=$work"
        cmake --build "$work" --target adapter-cpp
        # The adapter has only the inline functions that it uses. This object has all, and never runs.
        printf '#include <eventbroker/%s.hpp>\n' broker message pubsub assign >"$work/all.cpp"
        g++ -std=c++17 --coverage -fkeep-inline-functions -Ibindings/cpp/include -Icabi -c "$work/all.cpp" -o "$work/all.o"
    } >&2
    find "$work" -name '*.gcda' -delete
    run_corpus cpp=build/reach/cpp/adapter-cpp
    gcov --stdout --branch-probabilities --demangled-names "$work/all.o" "$work"/CMakeFiles/cpp.dir/Unity/*.o |
        sed -E 's/_v[0-9]+_[0-9]+_[0-9]+|\[abi:\w+\]//g' |
        sed -En "s/^function eventbroker::(assign::)?((($classes)::)?\w+\([^{]*) called ([0-9]+) .*/\7 \2/p" |
        sed -E 's/(eventbroker|detail):://g; s/^([0-9]+ \w+)::/\1./'
}

count_java() {
    local classes file recording
    find_jdk || die 'Java needs a JDK'
    at_least 25 java --version || die 'only JDK 25 and later can count calls'
    # shellcheck disable=SC2016 # the dollar belongs to the name of a nested class
    classes=$(printf 'io.github.eventbroker.%s;' EventBroker Topic Consumer MessageBroker PubSub Assign{,'$Subscription','$Assignment'})
    rm -f "$work"/*.jfr
    recording="settings=none,+jdk.MethodTiming#enabled=true,+jdk.MethodTiming#filter=${classes%;},filename=build/reach/java/%p.jfr"
    # Only this variable comes after the adapter's own -Xlog, so that no greeting of the recorder disturbs the protocol.
    _JAVA_OPTIONS="-Xlog:jfr+startup=off:stderr -XX:StartFlightRecording:$recording" run_corpus java=build/bin/adapter-java
    for file in "$work"/*.jfr; do
        jfr print --events jdk.MethodTiming "$file"
    done | awk '$1 == "method" { sub(/.*eventbroker\.(Assign\$)?/, ""); method = $0 } $1 == "invocations" { print $3, method }'
}

cd "$root"
case ${1-} in
python | cpp | java)
    mkdir -p "$work"
    "count_$1"
    ;;
*) die 'usage: count.sh python|cpp|java' ;;
esac
