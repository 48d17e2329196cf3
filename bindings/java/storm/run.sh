#!/usr/bin/env bash
# Runs Storm.java on the JDK in JAVA_HOME, with the binding on CLASSPATH. MODE says when
# async-profiler is loaded: never (none), with the JVM (start) or during the storm (attach).
# Fails if a result is wrong, the JVM crashes or hangs, or the profiler took no samples.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
build=$(cd "$here/../../.." && pwd)/build/storm
version=4.6
profiler=$build/libasyncProfiler-$version.so

usage() {
    echo "usage: JAVA_HOME=JDK bindings/java/storm/run.sh CLASSPATH SECONDS none|start|attach" >&2
    exit 2
}

fail() {
    tail -n 40 "$work"/*.log >&2
    echo "storm: $1; see $work" >&2
    exit 1
}

fetch_profiler() {
    local platform=linux-x64
    [[ $(uname -m) != aarch64 ]] || platform=linux-arm64
    (cd "$work" && mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
        -Dartifact="tools.profiler:async-profiler:$version" -DoutputDirectory=. &&
        "$JAVA_HOME/bin/jar" xf "async-profiler-$version.jar" "$platform") >"$work/maven.log" 2>&1 ||
        fail "cannot get async-profiler"
    mv "$work/$platform/libasyncProfiler.so" "$profiler"
}

running() { kill -0 "$jvm" 2>/dev/null; }

# Sleeps briefly, and fails after the deadline.
pause() {
    ((SECONDS < deadline)) || fail "the JVM hangs"
    sleep 0.2
}

main() {
    [[ $# -eq 3 && $2 =~ ^[1-9][0-9]*$ && $3 =~ ^(none|start|attach)$ && ${JAVA_HOME-} ]] || usage
    local classpath=$1 seconds=$2 mode=$3
    mkdir -p "$build"
    work=$(mktemp -d "$build/$mode.XXXXXX")
    [[ $mode == none || -f $profiler ]] || fetch_profiler

    # broker/docs/troubleshooting.md explains cstack=fp.
    local options="start,event=cpu,cstack=fp,collapsed,file=$work/samples"
    local flags=(--enable-native-access=ALL-UNNAMED -Xmx256m "-XX:ErrorFile=$work/hs_err.txt"
        -XX:CompileCommand=quiet "-XX:CompileCommand=exclude,Storm::dereferenceNull")
    [[ $mode != start ]] || flags+=("-agentpath:$profiler=$options")
    [[ $mode != attach ]] || flags+=(-XX:+EnableDynamicAgentLoading)
    "$JAVA_HOME/bin/java" "${flags[@]}" -cp "$classpath" "$here/Storm.java" "$seconds" >"$work/java.log" 2>&1 &
    jvm=$! deadline=$((SECONDS + seconds + 120))
    trap '! running || kill -KILL "$jvm"' EXIT

    if [[ $mode == attach ]]; then
        while running && ! grep -qsx started "$work/java.log"; do pause; done
        timeout 60 "$JAVA_HOME/bin/jcmd" "$jvm" JVMTI.agent_load "\"$profiler\"" "\"$options\"" >"$work/jcmd.log" 2>&1 ||
            fail "cannot attach the profiler"
    fi
    while running; do pause; done
    wait "$jvm" || fail "the JVM ended with status $?"
    [[ $mode == none ]] || grep -qsF Storm.work "$work/samples" || fail "the profiler took no samples of the workers"
    grep ' records, ' "$work/java.log"
    rm -r "$work"
}

main "$@"
