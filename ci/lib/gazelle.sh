# Functions for the BUILD files of Go packages and third-party modules. ci/bazel sources this file.
# shellcheck shell=bash
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

gazelle=$build/tools/gazelle-v0.55.0/gazelle

# build_gazelle uses the network only if Gazelle was never downloaded. It needs a module of its own, because Gazelle
# does not compile with the version of its v2 that it requires.
build_gazelle() (
    [[ ! -x $gazelle ]] || return 0
    compile_once
    mkdir -p "${gazelle%/*}"
    cd "${gazelle%/*}"
    printf '%s\n' 'module gazelle' 'go 1.27' 'require github.com/bazelbuild/bazel-gazelle v0.55.0' \
        'require github.com/bazel-contrib/bazel-gazelle/v2 v2.0.0-beta.3' >go.mod
    go build -mod=mod github.com/bazelbuild/bazel-gazelle/cmd/gazelle
)

# repository_name MODULE: prints org_golang_x_sys for golang.org/x/sys.
repository_name() {
    awk -F/ '{
        for (n = split($1, host, "."); n > 0; n--) printf "%s%s", host[n], (n > 1 ? "_" : "")
        for (i = 2; i <= NF; i++) { gsub(/[^A-Za-z0-9]/, "_", $i); printf "_%s", $i }
    }' <<<"$1"
}

# write_modules: prints modules.bzl with all modules that packages and tests need.
write_modules() {
    local module
    echo '"""The third-party modules. Made by ci/bazel --update."""'
    echo
    echo 'load(":go_repository.bzl", "go_repository")'
    echo
    echo 'def go_modules():'
    go list -deps -test -f '{{with .Module}}{{if .Version}}{{.Path}}{{end}}{{end}}' ./... |
        grep . | grep -v bazelbuild/rules_go | LC_ALL=C sort -u | while read -r module; do
        echo "    go_repository(name = \"$(repository_name "$module")\", importpath = \"$module\")"
    done
}

update_build_files() {
    write_modules >"$build/modules.bzl"
    mv "$build/modules.bzl" conformance/bazel/
    "$gazelle" -external static
}

# check_build_files: fails if `ci/bazel --update` would change the files.
check_build_files() {
    local status=0
    write_modules | diff -u conformance/bazel/modules.bzl - || status=1
    "$gazelle" -external static -mode diff || status=1
    [[ $status -eq 0 ]] || echo 'the BUILD files do not follow the Go source: ci/bazel --update makes them anew' >&2
    return $status
}
