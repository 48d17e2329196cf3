# Finds Bazel 7, and gives it its rules from package registries, so that it downloads nothing. Sourced by ci/bazel.
# shellcheck shell=bash
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

rules=$build/bazel
bazel_version=7.7.1
bazel_folder=$build/tools/bazel-$bazel_version

# find_bazel sets $bazel to the command on the PATH if that is Bazel 7, and otherwise to the build of conda-forge.
# Call it in the checkout, where .bazeliskrc selects the version for Bazelisk.
find_bazel() {
    local found
    found=$(bazel --version 2>/dev/null) || found='no bazel that starts'
    if [[ $found == 'bazel 7.'* ]]; then
        bazel=(bazel)
        return
    fi
    if [[ ! -x $bazel_folder/bin/bazel-real ]]; then
        command -v micromamba >/dev/null || die "needs Bazel 7, or micromamba to install it; the PATH has $found"
        step "Bazel $bazel_version" micromamba create --yes --quiet --prefix "$bazel_folder" \
            --override-channels --channel conda-forge "bazel=$bazel_version"
    fi
    echo "Using Bazel $bazel_version of conda-forge, because the PATH has $found"
    # The script bin/bazel would split arguments at spaces, and build inside build/tools.
    # Bazel's own tools find their libraries only in the package's install base.
    bazel=("$bazel_folder/bin/bazel-real" --server_javabase "$bazel_folder/lib/jvm" --install_base "$bazel_folder"/share/bazel/install/*)
}

# stand_in REPOSITORY FILE LINE...: writes a file of a repository that no package has.
stand_in() {
    local file=$rules/stand-ins/$1/$2
    mkdir -p "${file%/*}"
    touch "$rules/stand-ins/$1/WORKSPACE" "${file%/*}/BUILD"
    printf '%s\n' "${@:3}" >"$file"
}

# write_stand_ins replaces repositories that Bazel and rules_go load, but that no target of this project uses.
write_stand_ins() {
    stand_in rules_shell shell/sh_test.bzl 'sh_test = native.sh_test'
    stand_in rules_python python/defs.bzl 'py_binary = native.py_binary' 'py_library = native.py_library' 'py_test = native.py_test'
    stand_in remote_coverage_tools BUILD 'package(default_visibility = ["//visibility:public"])' \
        'filegroup(name = "coverage_report_generator")'
}

# override REPOSITORY FOLDER: prints the option that takes the repository from the folder.
override() { echo "common '--override_repository=$1=$2'"; }

# write_bazelrc prints the options that ci/bazel adds to the project's .bazelrc.
write_bazelrc() {
    local folder action
    echo 'startup --host_jvm_args=-XX:TieredStopAtLevel=1' # the optimizing compiler does not pay off in minutes
    echo 'common --experimental_repository_disable_download'
    override io_bazel_rules_go "$(go list -m -f '{{.Dir}}' github.com/bazelbuild/rules_go)"
    override bazel_skylib /usr/share/bazel/tools/skylib
    override rules_cc /usr/share/bazel/rules/cc
    for folder in "$rules"/stand-ins/*; do
        override "${folder##*/}" "$folder"
    done
    # Only Go's standard library is worth the time that the cache takes. It takes minutes to
    # build, so all checkouts share it, as they share Go's own cache.
    echo "build '--disk_cache=${XDG_CACHE_HOME:-$HOME/.cache}/eventbroker/bazel'"
    echo 'build --modify_execution_info=^(?!GoStdlib|GoToolchainBinaryBuild).*$=+no-cache'
    echo 'build --experimental_convenience_symlinks=ignore'
    echo 'build --@io_bazel_rules_go//go/config:gc_goopts=-dwarf=false' # saves time, as in lib.sh
    # Creating a sandbox, with its links to hundreds of files, takes longer than most compilations.
    for action in GoToolchainBinaryBuild GoStdlib GoCompilePkg GoLink CppCompile CppLink; do
        echo "build:quick --strategy=$action=local"
    done
}

prepare_rules() {
    local installed
    rm -rf "$rules"
    write_stand_ins
    write_bazelrc >"$rules/bazelrc"
    installed=$(run_bazel info install_base) # Bazel comes with the platforms, but rules_go would download them
    override platforms "$installed/platforms" >>"$rules/bazelrc"
}

run_bazel() { "${bazel[@]}" --nosystem_rc --nohome_rc --bazelrc="$rules/bazelrc" "$@"; }
