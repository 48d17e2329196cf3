#!/usr/bin/env bash
# Builds and tests the Java binding with its planted faults, in the root of the checkout.
#
#   java.sh build               builds the adapter and the tests
#   java.sh test CLASS#METHOD   runs one test, and fails unless it has run and passed
source ci/lib/kit.sh
source ci/lib/java.sh
find_jdk || die 'Java needs JDK 25 or later'

# This jar has all of JUnit, and starts much faster than Maven.
version=$(sed -n '/>junit-jupiter</{n;s/.*<version>\(.*\)<.*/\1/p}' bindings/java/pom.xml)
junit=$build/tools/junit-platform-console-standalone-$version.jar
tests=$build/tests-java

build_tests() {
    [[ -e $junit ]] || maven org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy \
        "-Dartifact=org.junit.platform:junit-platform-console-standalone:$version" "-DoutputDirectory=$build/tools"
    javac "-J$short_jvm" --release 25 -cp "$build/adapter-java:$junit" -d "$tests" \
        -sourcepath bindings/java/src/test/java bindings/java/src/test/java/io/github/eventbroker/*.java
}

run_test() {
    local class=io.github.eventbroker.${1%#*} method=${1#*#} output
    output=$(EVENTBROKER_LIBRARY=$build/lib/libeventbroker.so.2 java --enable-native-access=ALL-UNNAMED "$short_jvm" \
        -XX:+UseSerialGC -cp "$tests:bindings/java/src/test/resources:$build/adapter-java:$junit" \
        org.junit.platform.console.ConsoleLauncher execute --disable-banner --disable-ansi-colors \
        --select-class "$class" --include-methodname ".*#$method" 2>&1) || die "$output"
    grep -q ' [1-9][0-9]* tests successful' <<<"$output" || die "the test $1 has not run"
}

case ${1-} in
build)
    java_adapter
    build_tests
    ;;
test)
    if [[ $2 == ClusterTest* ]]; then with_cluster run_test "$2"; else run_test "$2"; fi
    ;;
*) die 'usage: java.sh build | java.sh test CLASS#METHOD' ;;
esac
