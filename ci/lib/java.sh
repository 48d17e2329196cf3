# Builds and tests the jar of the Java binding; sourced after lib.sh. Requires `needs java maven`.
# shellcheck shell=bash disable=SC2154

# A separate repository keeps test builds of the jar out of ~/.m2.
maven_repository=-Dmaven.repo.local=$build/tools/maven

# These JVMs end too soon to gain from the optimizing compiler.
short_jvm=-XX:TieredStopAtLevel=1

# maven waits for other jobs, because Maven does not lock its repository.
maven() {
    mkdir -p "$build/tools"
    MAVEN_OPTS="$short_jvm ${MAVEN_OPTS-}" flock --close "$build/tools/maven.lock" mvn --batch-mode \
        --no-transfer-progress "$maven_repository" ${exe:+"-Dmaven.compiler.release=$(java_release)"} "$@"
}

# The first version of Gradle that runs on JDK 25 is 9.1.
has_gradle() { at_least 9.1 gradle --version 2>/dev/null; }

# gradle_run takes Gradle from conda-forge if the machine lacks it.
gradle_run() {
    local version=9.3.1 tool
    tool=$build/tools/gradle-$version
    local -x GRADLE_USER_HOME=$build/tools/gradle-home PATH=$tool/bin:$PATH
    has_gradle || micromamba create --yes --no-deps --prefix "$tool" --override-channels --channel conda-forge gradle=$version
    gradle --no-daemon "-Dorg.gradle.jvmargs=$short_jvm" "$maven_repository" run
}

# enter_java_example NAME: installs the jar, and changes to a copy of this folder of bindings/java/examples
# outside the checkout. Programs then use the library that is inside the jar.
enter_java_example() {
    maven --file "$root/bindings/java" -Dmaven.test.skip -Dmaven.javadoc.skip install
    unset EVENTBROKER_LIBRARY LD_LIBRARY_PATH
    folder=$(mktemp -d)
    trap 'rm -rf "$folder"' EXIT # runs at the end of the step, which is a subshell
    cp -R "$root/bindings/java/examples/$1" "$folder/"
    cd "$folder/$1" || return
}

java_example() { # NAME
    enter_java_example "$1"
    if [[ -e pom.xml ]]; then maven compile exec:exec; else gradle_run; fi 2>&1 | tee output
    grep -qx 'billed book' output || die "the example $1 did not print: billed book"
    ! grep 'called by io.github.eventbroker' output || die "the example $1 does not enable native access"
}

# java_storm SECONDS MODE: runs bindings/java/storm with the classes and the library of the kit.
java_storm() { EVENTBROKER_LIBRARY=$build/lib/libeventbroker.so.2 "$root/bindings/java/storm/run.sh" "$build/adapter-java" "$@"; }
