# The kit on Linux and macOS; sourced by their files.
# shellcheck shell=bash disable=SC2034,SC2154

kit=$build
exe=''
python=python3
cmake_options=(-G Ninja)

# for_target COMMAND...: runs a command that compiles for the system of the kit.
for_target() { "$@"; }

# run_kit ARGUMENT...: runs conform, and ends the command with its exit code.
run_kit() { exec "$kit/bin/conform" "$@"; }

# write_java_starter OPTION...: writes the file through which conform starts the JVM with these options.
write_java_starter() {
    local command starter=$kit/bin/adapter-java
    command=$(printf '%q ' "$JAVA_HOME/bin/java" "$@" -cp "$kit/adapter-java:$GSON_JAR" adapter.Main)
    printf '#!/usr/bin/env bash\nexec %s"$@"\n' "$command" >"$starter.$$"
    chmod +x "$starter.$$"
    mv "$starter.$$" "$starter" # at once, because another job may be starting it
}
