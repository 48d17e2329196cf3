#!/usr/bin/env bash
# Builds the library in a folder, from any working directory: cabi/build.sh [-g] FOLDER [GO BUILD FLAG]...
# GOOS, GOARCH and CC select another system. Without Bash, `go tool buildlib` does the same.
set -eo pipefail

refuse_go() { # REASON
    echo "cabi/build.sh: $1; install Go 1.27 or later (https://go.dev/doc/install)" >&2
    exit 1
}

# check_go runs in the module, where an older Go may switch to the version that go.mod names.
check_go() {
    local version
    command -v go >/dev/null || refuse_go 'go is missing'
    version=$(go version)
    if [[ $version =~ go1\.([0-9]+) ]] && ((BASH_REMATCH[1] < 27)); then
        refuse_go "Go 1.${BASH_REMATCH[1]} is too old"
    fi
}

main() {
    local debug=() folder sources=${BASH_SOURCE[0]%build.sh}.
    [[ ${1-} != -g ]] || { debug=(-g) && shift; }
    if [[ $# -eq 0 || $1 == -* ]]; then
        echo "usage: cabi/build.sh [-g] FOLDER [GO BUILD FLAG]..." >&2
        exit 2
    fi
    export GOWORK=off
    (CDPATH='' cd "$sources" && check_go)
    [[ $1 == /* || $1 == ?:* ]] && folder=$1 || folder=$PWD/$1
    local target=${GOOS-}/${GOARCH-}
    unset GOOS GOARCH
    # With these flags, which go tool lacks, Go compiles its own packages once for buildlib and the library.
    exec go -C "$sources" run -trimpath -buildmode=pie ./buildlib \
        "${debug[@]}" -target "$target" "$folder" "${@:2}"
}

main "$@"
