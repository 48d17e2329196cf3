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
    stand_in package_metadata providers/package_metadata_info.bzl 'PackageMetadataInfo = provider()'
    stand_in rules_shell shell/sh_test.bzl 'sh_test = native.sh_test'
    stand_in rules_python python/defs.bzl 'py_binary = native.py_binary' 'py_library = native.py_library' 'py_test = native.py_test'
    stand_in remote_coverage_tools BUILD 'package(default_visibility = ["//visibility:public"])' \
        'filegroup(name = "coverage_report_generator")'
}

# copy_older_rules takes the rules of Debian and of Bazel itself, and adds what rules_go needs of later versions: an
# attribute that Bazel 7 ignores, two platforms, and names for what Bazel 7 has built in.
copy_older_rules() {
    local copies=$rules/stand-ins installed
    cp -RL /usr/share/bazel/tools/skylib "$copies/bazel_skylib"
    sed -i -e 's/ = rule($/ = _scoped_rule(/' \
        -e '/^BuildSettingInfo = /i _scoped_rule = lambda attrs = {}, **rest: rule(attrs = attrs | {"scope": attr.string()}, **rest)' \
        "$copies/bazel_skylib/rules/common_settings.bzl"
    installed=$(run_bazel info install_base)
    cp -RL --no-preserve=mode "$installed/platforms" "$copies/platforms"
    echo 'constraint_value(name = "aix", constraint_setting = ":os")' >>"$copies/platforms/os/BUILD"
    echo 'constraint_value(name = "loongarch64", constraint_setting = ":cpu")' >>"$copies/platforms/cpu/BUILD"
    cp -RL /usr/share/bazel/rules/cc "$copies/rules_cc"
    stand_in rules_cc cc/find_cc_toolchain.bzl \
        'load("@bazel_tools//tools/cpp:toolchain_utils.bzl", "find_cpp_toolchain")' 'find_cc_toolchain = find_cpp_toolchain'
    stand_in rules_cc cc/common/built_in.bzl 'common = cc_common' 'info = CcInfo'
    stand_in rules_cc cc/common/cc_common.bzl 'load(":built_in.bzl", "common")' 'cc_common = common'
    stand_in rules_cc cc/common/cc_info.bzl 'load(":built_in.bzl", "info")' 'CcInfo = info'
}

# write_bazelrc prints the options that ci/bazel adds to the project's .bazelrc.
write_bazelrc() {
    local action
    echo 'startup --host_jvm_args=-XX:TieredStopAtLevel=1' # the optimizing compiler does not pay off in minutes
    echo 'common --experimental_repository_disable_download'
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
    local folder
    rm -rf "$rules"
    write_stand_ins
    write_bazelrc >"$rules/bazelrc"
    copy_older_rules
    for folder in "$rules"/stand-ins/*; do
        echo "common '--override_repository=${folder##*/}=$folder'"
    done >>"$rules/bazelrc"
}

run_bazel() { "${bazel[@]}" --nosystem_rc --nohome_rc --bazelrc="$rules/bazelrc" "$@"; }
