# Names the missing packages on a system where the user installs them; sourced by the files of macOS and Windows.
# They define `install_command PACKAGE`, which prints the command for a package of packages.txt.
# shellcheck shell=bash disable=SC2034,SC2154

export GSON_JAR=${GSON_JAR:-$build/tools/gson-2.15.0.jar}
get_gson='mvn dependency:copy -Dartifact=com.google.code.gson:gson:2.15.0 -DoutputDirectory=build/tools'

use_own_go() { uses+=(golang); }

use_own_tools() { true; }

prepare_packages() { true; }

install_packages() {
    local package
    for package in "$@"; do install_command "$package"; done | awk '!seen[$0]++ { print "  " $0 }'
    die 'run these commands in the root of the checkout, then start again'
}
