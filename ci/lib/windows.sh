# The tests for Windows, under Wine; sourced after kit.sh. Requires `needs kit wine`.
# shellcheck shell=bash disable=SC2154

# if_wine COMMAND...: runs the command of a step, or skips it if Windows' Python and JDK cannot be installed.
if_wine() {
    can_use_wine || { echo "$without_micromamba" && exit "$exit_skipped"; }
    "$@"
}

# under_wine COMMAND...: builds the kit for Windows, and runs the command of a step with it.
under_wine() {
    if_wine use_wine
    together library bindings
    together counting_library kit_programs
    "$@"
}

wine_go_test() { for_target go_test -exec "$root/ci/wine" -count=1 "$@"; }

# The long tests run only in the packages that keep a broker in a file, because the others have little code for Windows.
windows_go_tests() {
    local others
    mapfile -t others < <(go list ./broker/... | grep -vE '/(file|pubsub/disk)$')
    wine_go_test -short "${others[@]}"
    wine_go_test ./broker/file ./broker/pubsub/disk
    mapfile -t others < <(go list ./cabi/... | grep -v '/buildlib$')
    CGO_ENABLED=1 wine_go_test -ldflags=-extldflags=-static "${others[@]}"
    wine_go_test -short ./cabi/buildlib # its long tests start Go, which Wine lacks; CI runs them on Linux
    windows_format
}

# wine_cmake FOLDER SOURCE: runs the tests of C or C++. Requires `needs test`, for the sources of GoogleTest.
wine_cmake() {
    local -x LDFLAGS=-Wl,--allow-multiple-definition # use_wine says why
    for_target with_cmake "windows/$1" "$2" windows/lib --no-warn-unused-cli -DCMAKE_SYSTEM_NAME=Windows \
        -DCMAKE_CROSSCOMPILING_EMULATOR="$root/ci/wine" -DEVENTBROKER_GTEST_DIR=/usr/src/googletest
}

# windows_kills ROUNDS: each round kills 100 publishers and workers in Go, C++, Python and Java.
windows_kills() {
    x86_64-w64-mingw32-g++ -std=c++23 -Wall -Wextra -Werror -static -Wl,--allow-multiple-definition \
        -Ibindings/cpp/include -Icabi ci/suites/crash/testdata/program.cpp -L"$kit/lib" -leventbroker -o "$kit/bin/crash-cpp.exe"
    EVENTBROKER_ROUNDS=$1 EVENTBROKER_BUILD=Z:$kit wine_go_test -v -run AllLanguages ./ci/suites/crash
}

# windows_format lets Linux read the files that Windows writes. Go's tests under Wine read those of Linux.
windows_format() {
    local samples=$kit/samples
    rm -rf "$samples"
    mkdir "$samples"
    wine_go_test ./broker/file -run '^TestFileFormat_NewSamples$' -record "Z:$samples"
    go_test -count=1 ./broker/file -v -run '^TestFileFormat_SamplesOfAnotherSystem$' -samples "$samples"
}

# windows_python_tests PURE [OPTION]...: requires `needs venv`.
windows_python_tests() {
    local packages=$kit/python-packages
    local version=${wine_python_package#*=} only_on_windows=(cffi colorama)
    [[ -e $packages/dramatiq ]] ||
        "$build/venv/bin/pip" install --quiet --constraint ci/lib/requirements.txt --target "$packages" --upgrade \
            --platform win_amd64 --python-version "$version" --only-binary :all: \
            pytest pytest-xdist dramatiq gevent eventlet "${only_on_windows[@]}"
    cd bindings/python || return
    EVENTBROKER_PURE=$1 PYTHONPATH=Z:$packages "$root/ci/wine" python -m pytest -q -p no:cacheprovider "${@:2}" </dev/null
}

# Relative, because Java for Windows reads it, too.
windows_maven=build/windows/maven

# windows_jar builds the jar with the DLL and the tests, and fetches JUnit's launcher. Requires `needs java maven`.
windows_jar() {
    local version
    version=$(sed -n '/>junit-jupiter</{n;s/.*<version>\(.*\)<.*/\1/p}' bindings/java/pom.xml)
    CC=x86_64-w64-mingw32-gcc maven --quiet --file bindings/java "-Deventbroker.build=$root/$windows_maven" \
        -Deventbroker.system=windows -Deventbroker.processor=x86_64 -Deventbroker.goarch=amd64 \
        -DskipTests -Dmaven.javadoc.skip -Dmaven.source.skip clean package \
        org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
        "-Dartifact=org.junit.platform:junit-platform-console-standalone:$version" "-DoutputDirectory=$root/$windows_maven"
}

# windows_java SECONDS ARGUMENT...: runs Java with the jar, the tests and JUnit, for at most this long.
windows_java() {
    WINE_SECONDS=$1 ci/wine java --enable-native-access=ALL-UNNAMED "-XX:ErrorFile=$windows_maven/hs_err.txt" \
        -Djava.security.properties=bindings/java/src/test/resources/wine.security \
        -cp "$(printf '%s;' "$windows_maven"/*.jar)$windows_maven/test-classes" "${@:2}"
}

# The tests of a cluster are skipped. The storm has the options of storm/run.sh.
windows_java_tests() {
    unset EVENTBROKER_LIBRARY NATS_SERVER EVENTBROKER_REPLICA
    windows_jar
    windows_java 900 org.junit.platform.console.ConsoleLauncher execute --scan-classpath "$windows_maven/test-classes" \
        --fail-if-no-tests --disable-banner --disable-ansi-colors --details=summary
    windows_java 140 -Xmx256m -XX:CompileCommand=quiet -XX:CompileCommand=exclude,Storm::dereferenceNull \
        bindings/java/storm/Storm.java 20
}
