# Prepares rules with which Debian's Bazel 4.2.3 can build this project, which is
# written for Bazel 6.5 and 7. It needs no network. Sourced by ci/bazel.
# shellcheck shell=bash
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

rules=$build/bazel4

# edit FILE SED...: edits the file. It fails if nothing changes, because then an
# expression no longer matches.
edit() {
    local file=$1 old
    shift
    old=$(<"$file")
    sed -i -E "$@" "$file"
    [[ $(<"$file") != "$old" ]] || { echo "nothing to edit in $file: $*" >&2; return 1; }
}

# rules_for_go, release 0.57.0, which asks for Bazel 6.5.
rules_for_go() {
    local private=$rules/rules_go/go/private file
    cp -r --no-preserve=mode "$(go list -m -f '{{.Dir}}' github.com/bazelbuild/rules_go)" "$rules/rules_go"
    # Bazel 4 lacks repository_os.arch (new in 5.1) and read_user_netrc (new in 6).
    edit "$private/sdk.bzl" -e 's/ctx\.os\.arch/ctx.execute(["uname", "-m"]).stdout.strip()/' \
        -e 's/"read_user_netrc"/read_user_netrc = "read_netrc"/' -e '/^load/s/(read_user_netrc = .*), ("use_netrc")/\2, \1/'
    # It lacks RunEnvironmentInfo (new in 5.3) and the configuration of coverage (new in 5).
    edit "$private/rules/binary.bzl" -e 's/providers\.append\(RunEnvironmentInfo\(.*\)\)$/pass/'
    edit "$private/rules/test.bzl" -e 's/RunEnvironmentInfo\(env, .*\)/testing.TestEnvironment(env)/' \
        -e 's/configuration_field\(fragment = "coverage".*\)/None/' -e 's/\.repo_name/.workspace_name/'
    # It lacks optional toolchains and Label.repo_name (new in 6), and runfiles.merge_all (new in 5).
    edit "$private/context.bzl" -e 's/config_common\.toolchain_type\((.*), mandatory = False\)/\1/' \
        -e 's/:optional_current_cc_toolchain/:current_cc_toolchain/' -e 's/, mandatory = False//' -e 's/\.repo_name/.workspace_name/' \
        -e 's/(go\._ctx\.runfiles\(transitive_files = files\))\.merge_all\(/merge_all(\1, /'
    edit "$private/actions/archive.bzl" -e 's/(source\.runfiles)\.merge_all\(/merge_all(\1, /'
    printf 'def merge_all(all, more):\n    for one in more:\n        all = all.merge(one)\n    return all\n' >"$private/merge_all.bzl"
    for file in context.bzl actions/archive.bzl; do
        edit "$private/$file" -e '0,/^load\(/s//load("\/\/go\/private:merge_all.bzl", "merge_all")\nload(/'
    done
    # It lacks the parameter toolchain of actions (new in 6), and labels in transitions must
    # begin with the name of the repository.
    grep -rlE '^ +toolchain = (None|GO_TOOLCHAIN_LABEL),' "$rules/rules_go/go" --include='*.bzl' | while read -r file; do
        edit "$file" -e '/^ +toolchain = (None|GO_TOOLCHAIN_LABEL),/d'
    done
    edit "$private/rules/transition.bzl" -e '/^load\(/,/^\)/!s|"//go/|"@io_bazel_rules_go//go/|g'
    # @platforms//host is new in version 0.0.9 of the platforms.
    edit "$private/rules/go_bin_for_host.bzl" -e 's|@platforms//host:|@local_config_platform//:|'
}

# rules_of_debian copies Debian's rules for C and its platforms, and adapts them: the rules
# are made for a newer Bazel than Debian's, and the platforms lack ppc64le.
rules_of_debian() {
    cp -r --no-preserve=mode /usr/share/bazel/rules/cc "$rules/rules_cc"
    edit "$rules/rules_cc/cc/private/rules_impl/cc_flags_supplier.bzl" -e 's/, "use_cpp_toolchain"//' \
        -e 's|use_cpp_toolchain\(\)|["@bazel_tools//tools/cpp:toolchain_type"]|'
    edit "$rules/rules_cc/cc/private/rules_impl/compiler_flag.bzl" -e 's/, "use_cpp_toolchain"//' \
        -e 's|use_cpp_toolchain\(\)|["@bazel_tools//tools/cpp:toolchain_type"]|'
    cp -r --no-preserve=mode /usr/share/bazel/platforms "$rules/platforms"
    printf 'constraint_value(\n    name = "ppc64le",\n    constraint_setting = ":cpu",\n)\n' >>"$rules/platforms/cpu/BUILD"
}

# stand_ins creates empty replacements for repositories that the rules name but this
# project does not use, and a command `python`, because Bazel 4 does not start `python3`.
stand_ins() {
    mkdir -p "$rules/bin"
    ln -s "$(python3 -c 'import sys; print(sys.executable)')" "$rules/bin/python"
    mkdir -p "$rules/rules_shell/shell" "$rules/remote_coverage_tools"
    touch "$rules"/{rules_shell,remote_coverage_tools}/WORKSPACE "$rules/rules_shell/shell/BUILD"
    echo 'sh_test = native.sh_test' >"$rules/rules_shell/shell/sh_test.bzl"
    echo 'filegroup(name = "coverage_report_generator", visibility = ["//visibility:public"])' \
        >"$rules/remote_coverage_tools/BUILD"
}

# write_bazelrc prints the project's .bazelrc without the options that Bazel 4 does not
# know. Compilers run without a sandbox, because creating its links to hundreds of files
# takes longer than most compilations.
write_bazelrc() {
    local name
    grep -v bzlmod "$root/.bazelrc"
    for name in GoToolchainBinaryBuild GoStdlib GoCompilePkg GoLink CppCompile CppLink; do
        echo "build --strategy=$name=local"
    done
    echo 'startup --host_jvm_args=-XX:TieredStopAtLevel=1' # the optimizing compiler does not pay off in minutes
    for name in rules_cc platforms rules_shell remote_coverage_tools; do
        echo "common --override_repository=$name=$rules/$name"
    done
    echo "common --override_repository=io_bazel_rules_go=$rules/rules_go"
    echo "common --override_repository=bazel_skylib=/usr/share/bazel/tools/skylib"
    echo "common --override_repository=rules_java=/usr/share/bazel/rules/java"
    echo 'build --nosandbox_debug' # Debian turns it on
    # Only Go's standard library is worth the time that the cache takes. It takes minutes to
    # build, so all checkouts share it, as they share Go's own cache.
    echo "build --disk_cache=${XDG_CACHE_HOME:-$HOME/.cache}/eventbroker/bazel"
    echo 'build --modify_execution_info=^(?!GoStdlib|GoToolchainBinaryBuild).*$=+no-cache'
    echo "build --action_env=PATH=$rules/bin:$PATH"
    echo 'build --experimental_convenience_symlinks=ignore'
}

make_bazel4() {
    rm -rf "$rules"
    mkdir -p "$rules"
    rules_for_go
    rules_of_debian
    stand_ins
    write_bazelrc >"$rules/bazelrc"
}

# bazel4 calls Debian's program by its own name, because `bazel` may be Bazelisk or another version.
bazel4() {
    bazel-4 --noworkspace_rc --nohome_rc --bazelrc="$rules/bazelrc" "$@"
}
