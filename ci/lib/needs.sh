# Finds what the machine lacks and installs it; sourced by lib.sh.
# shellcheck shell=bash disable=SC2154

# The Go that a bare Linux gets, and the oldest for a release on any system. system/linux.sh has its hashes.
go=1.27.5

# Each file of ci/lib/system defines these names. Bash takes OSTYPE from the environment, which lets tests choose a file.
# - for needs: prepare_packages, install_packages, use_own_go, use_own_tools, jdk_homes, $GSON_JAR and $python
# - for kit.sh: for_target, run_kit, write_java_starter, $kit, $exe and $cmake_options
case $OSTYPE in
    linux*) source "$root/ci/lib/system/linux.sh" ;;
    darwin*) source "$root/ci/lib/system/darwin.sh" ;;
    msys* | cygwin*) source "$root/ci/lib/system/windows.sh" ;;
    *) die "runs on Linux, on macOS, and on Windows in Git Bash; this is $OSTYPE" ;;
esac

# lines ARRAY: reads the lines of standard input into the array, as mapfile does in a later Bash.
lines() { IFS=$'\n' read -r -d '' -a "$1" || true; }

# at_least VERSION COMMAND...: reports whether the first version that the command
# prints is at least VERSION.
at_least() { printf '%s\n' "$1" "$("${@:2}" | grep -oEm 1 '[0-9]+(\.[0-9]+)+')" | sort -c -t . -k 1,1n -k 2,2n -k 3,3n 2>/dev/null; }

# missing_packages USE...: prints the packages that are not installed and that
# packages.txt lists for these uses, for example kit or bench.
missing_packages() {
    local package use check
    while read -r package use check; do
        use=" ($use) "
        [[ " $* " =~ $use ]] || continue
        (eval "$check") &>/dev/null </dev/null || echo "$package"
    done < <(grep -v '^#' "$root/ci/lib/packages.txt")
}

# python_is_whole reports whether Python has pip's installer and the headers, which distributions pack separately.
python_is_whole() {
    test -e "$("$python" -c 'import ensurepip, sysconfig; print(sysconfig.get_path("include"))')/Python.h"
}

# go_builds FOLDER...: reports whether the Go on the PATH is new enough for the
# modules in these folders.
go_builds() {
    local folder
    for folder in "$@"; do
        (cd "$root/$folder" && go list -m) >/dev/null || return
    done
}

jdk_version() { sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$1/release" 2>/dev/null; } # HOME

# find_jdk looks for JDK 25 or later in JAVA_HOME, the PATH, the system's folders and build/tools. It exports
# JAVA_HOME and puts the JDK first on the PATH, or returns 1.
find_jdk() {
    local home
    while read -r home; do
        [[ -x $home/bin/javac ]] || continue
        [[ $(jdk_version "$home") -ge 25 ]] || continue
        export JAVA_HOME=$home PATH=$home/bin:${PATH#"$home/bin:"}
        return 0
    done < <(jdk_homes)
    return 1
}

# go_tool PACKAGE VERSION: installs a Go program into build/tools if it is missing, and prints its path.
# It takes the build of conda-forge if the machine has micromamba, because compiling a linter takes minutes.
go_tool() {
    local name=${1##*/} folder=$build/tools/${1##*/}-$2
    mkdir -p "$build/tools"
    {
        flock 9 # another job may be installing it
        [[ -x $folder/bin/$name ]] ||
            micromamba create --yes --quiet --no-deps --prefix "$folder" --override-channels --channel conda-forge "$name=${2#v}" ||
            GOBIN=$folder/bin go install -ldflags=-s "$1@$2" ||
            return
    } 9>"$folder.lock" >&2
    echo "$folder/bin/$name"
}

# venv_contents prints the Python version and the requirements. If they change,
# build/venv is created again.
venv_contents() { python3 -VV && cat "$root/ci/lib/requirements.txt"; }

# add_to_venv PACKAGE...: installs packages that only some steps need. It waits for other jobs that do so.
add_to_venv() { flock "$build/venv/contents" "$build/venv/bin/pip" install --quiet --disable-pip-version-check --no-compile "$@"; }

# install_zig adds a Clang to build/venv that also builds for older systems and other processors.
install_zig() { add_to_venv ziglang==0.17.1; }

# make_build_folder first removes the build folder if the checkout was moved, because CMake and
# Python have written the old path into their files.
make_build_folder() {
    [[ ! -e $build/place || $(<"$build/place") == "$root" ]] || rm -rf "$build"
    mkdir -p "$build"
    [[ -e $build/go.mod ]] || echo 'module build' >"$build/go.mod" # otherwise ./... would match unpacked sources
    [[ -e $build/place ]] || echo "$root" >"$build/place" # only once, because another job may be reading it
}

make_venv() {
    python3 -m venv --clear "$build/venv"
    "$build/venv/bin/pip" install --disable-pip-version-check --no-compile -r "$root/ci/lib/requirements.txt"
    venv_contents >"$build/venv/contents"
}

# needs USE...: makes sure that the machine has Go and what packages.txt lists for
# these uses. It names everything that is missing before it installs anything.
# For the use java, it also selects the JDK with find_jdk.
needs() {
    make_build_folder
    local uses=(go "$@") modules=(.) packages lacks_go='' lacks_venv='' lacks_jdk=''
    [[ " $* " != *' bare '* || $(id -u) -eq 0 ]] || die 'needs root, for a bare system or the faults of a cluster'
    [[ " $* " != *' bench '* && " $* " != *' cluster '* ]] || modules+=(ci/suites/bench) # it may need a newer Go
    go_builds "${modules[@]}" 2>/dev/null || use_own_go
    [[ " $* " != *' java '* ]] || find_jdk || lacks_jdk=yes
    if [[ " $* " == *' kit '* ]] && ([[ $lacks_jdk ]] || find_jdk); then uses+=(gson); fi
    [[ " $* " != *' wine '* ]] || uses+=(mingw gson)
    lines packages < <(missing_packages "${uses[@]}")
    [[ ${#packages[@]} -eq 0 ]] || use_own_tools "${packages[@]}"
    [[ ${#packages[@]} -eq 0 ]] || lines packages < <(missing_packages "${uses[@]}")
    [[ " $* " != *' venv '* ]] || cmp -s <(venv_contents 2>/dev/null) "$build/venv/contents" || lacks_venv=yes
    [[ ${#packages[@]} -gt 0 || $lacks_go || $lacks_venv ]] || return 0

    {
        [[ ${#packages[@]} -eq 0 ]] || prepare_packages "${packages[@]}"
        echo 'This machine lacks:'
        [[ -z $lacks_go ]] || echo "  Go $go, for build/tools (70 MB)"
        [[ -z $lacks_venv ]] || echo '  Python packages, for build/venv (40 MB)'
        [[ ${#packages[@]} -eq 0 ]] || install_packages "${packages[@]}"
        [[ -z $lacks_go ]] || step "Go $go" install_go
        go_builds "${modules[@]}" # fails with Go's message if the new Go is too old as well
        [[ -z $lacks_venv ]] || step 'Python packages' make_venv
        lines packages < <(missing_packages "${uses[@]}")
        [[ ${#packages[@]} -eq 0 ]] || die "installed, but too old or not first on the PATH: ${packages[*]}" \
            '(ci/lib/packages.txt has the checks)'
        [[ -z $lacks_jdk ]] || find_jdk
    } >&2
}
