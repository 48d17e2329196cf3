# The kit for Windows, built there or on Linux; sourced by windows.sh and wine.sh.
# shellcheck shell=bash disable=SC2034,SC2154

kit=$build/windows
exe=.exe
cmake_options=(-G Ninja -DCMAKE_EXE_LINKER_FLAGS=-static)

# write_java_starter OPTION...: writes an argument file for java, which conform starts in the root of the checkout.
write_java_starter() {
    cp "$GSON_JAR" "$kit/gson.jar"
    printf '%s\n' "$@" -cp 'build/windows/adapter-java;build/windows/gson.jar' adapter.Main >"$kit/bin/adapter-java.args"
}
