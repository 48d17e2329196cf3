#!/usr/bin/env bash
# Runs the corpus on a binding, and prints "COUNT FILE LINE FUNCTION" for each line of its code. The count is 0 if the
# line has not run. A line may be printed several times, for example once for each process.
#
#   count.sh python|cpp|java
# shellcheck source=ci/lib/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/../../../ci/lib/lib.sh"

here=conformance/strength/reach
work=build/reach/${1-}
export EVENTBROKER_LIBRARY=$build/lib/libeventbroker.so.2 LD_LIBRARY_PATH=$build/lib REACH_FOLDER=$work

# run_corpus NAME COMMAND: runs the cases on an adapter: in memory, with handles, and on a file. It leaves out the
# concurrent cases, because those notice a wrong value only by chance.
run_corpus() {
    local ids
    mapfile -t ids < <(build/bin/conform list | awk 'NR > 1 && $1 !~ /concurrent-/ { print $1 }')
    build/bin/conform run --timeout 5m --adapter "$1=$2" --adapter "$1-handles=$2 --handles" \
        --adapter "$1-file=build/bin/adapter-go --file $2" "${ids[@]}" >&2
}

gcov_lines() { gcov --stdout --json-format "$@" | python3 "$here/gcov.py"; }

count_python() {
    local adapter="python3 $here/count.py" headers source
    headers=$(python3 -c 'import sysconfig; print(sysconfig.get_path("include"))')
    for source in bindings/python/accel/*.c; do
        gcc --coverage -fPIC -Icabi -isystem "$headers" -c "$source" -o "$work/${source##*/}.o"
    done
    gcc --coverage -shared "$work"/*.o -o "$work/_accel.abi3.so"
    export PYTHONPATH=$root/bindings/python/src
    EVENTBROKER_PURE=1 run_corpus python "$adapter"
    EVENTBROKER_PURE=1 run_corpus python-async-ctypes "$adapter --async"
    EVENTBROKER_PURE=0 run_corpus python-c "$adapter"
    EVENTBROKER_PURE=0 run_corpus python-async "$adapter --async"
    cat "$work"/*.txt
    gcov_lines "$work"/*.o
}

count_cpp() {
    {
        cmake -S conformance/adapters -B "$work" -G Ninja -DCMAKE_CXX_COMPILER=g++ -DCMAKE_CXX_FLAGS=--coverage \
            "-DCMAKE_RUNTIME_OUTPUT_DIRECTORY=$root/$work"
        cmake --build "$work" --target adapter-cpp
        # The adapter has only the inline functions that it uses. This object has all, and never runs.
        printf '#include <eventbroker/%s.hpp>\n' broker message pubsub assign >"$work/all.cpp"
        g++ -std=c++23 --coverage -fkeep-inline-functions -Ibindings/cpp/include -Icabi \
            -c "$work/all.cpp" -o "$work/all.o"
    } >&2
    run_corpus cpp "$work/adapter-cpp"
    gcov_lines "$work/all.o" "$work"/CMakeFiles/cpp.dir/Unity/*.o
}

count_java() {
    find_jdk || die 'Java needs JDK 25 or later'
    cp -R build/adapter-java "$work/classes"
    javac -d "$work/classes" "$here/Count.java"
    # Abi is generated, and has a method for each function of the library.
    find "$work/classes/io" -name '*.class' ! -name 'Abi*' -exec java -cp "$work/classes" Count {} +
    run_corpus java "java --enable-native-access=ALL-UNNAMED -cp $work/classes:$GSON_JAR adapter.Main"
    cat "$work"/*.txt
}

cd "$root"
case ${1-} in
python | cpp | java)
    rm -rf "$work"
    mkdir -p "$work"
    "count_$1"
    ;;
*) die 'usage: count.sh python|cpp|java' ;;
esac
