#!/usr/bin/env bash
# Builds the library in a folder, from any working directory: cabi/build.sh [-g] FOLDER [GO BUILD FLAG]...
# GOOS, GOARCH and CC select another system. Without Bash, `go tool buildlib` does the same.
set -eo pipefail

main() {
    local debug=() folder
    [[ ${1-} != -g ]] || { debug=(-g) && shift; }
    if [[ $# -eq 0 || $1 == -* ]]; then
        echo "usage: cabi/build.sh [-g] FOLDER [GO BUILD FLAG]..." >&2
        exit 2
    fi
    if ! command -v go >/dev/null; then
        echo "cabi/build.sh: go is missing; install Go 1.26 or later (https://go.dev/doc/install)" >&2
        exit 1
    fi
    [[ $1 == /* || $1 == ?:* ]] && folder=$1 || folder=$PWD/$1
    local target=${GOOS-}/${GOARCH-}
    unset GOOS GOARCH
    # With these flags, which go tool lacks, Go compiles its own packages once for buildlib and the library.
    GOWORK=off exec go -C "${BASH_SOURCE[0]%build.sh}." run -trimpath -buildmode=pie ./buildlib \
        "${debug[@]}" -target "$target" "$folder" "${@:2}"
}

main "$@"
