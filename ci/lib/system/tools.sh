# Installs the tools that Debian has only in older versions into build/tools; sourced by linux.sh.
# A TOOL is NAME=VERSION, as in packages.txt. All but Maven come from conda-forge, through the machine's micromamba.
# shellcheck shell=bash disable=SC2154

maven_version=3.10.3
maven_hash=b1700e1b386c37af31b844749c33b478b7074646af6bd7f399eede47538176a1

tool_folder() { echo "$build/tools/${1/=/-}"; } # TOOL

has_own_tool() { [[ -e $(tool_folder "$1")/complete ]]; } # TOOL

tool_names() { # TOOL...
    local IFS=,
    sed 's/gcc=/GCC /; s/python=/Python /; s/cmake=/CMake /; s/openjdk=/JDK /; s/maven=/Maven /; s/,/, /g' <<<"$*"
}

can_install_tools() { [[ $# -eq 1 && $1 == maven=* ]] || command -v micromamba >/dev/null; } # TOOL...

# use_own_tools PACKAGE...: puts those that are in build/tools first on the PATH.
use_own_tools() {
    local package
    for package in "$@"; do
        case $package in
            openjdk=*) find_jdk || true ;; # its folder has many other programs
            *=*) ! has_own_tool "$package" || PATH=$(tool_folder "$package")/bin:$PATH ;;
        esac
    done
}

install_tool() { # TOOL
    local folder
    folder=$(tool_folder "$1")
    mkdir -p "$build/tools"
    {
        flock 9 # another command may be installing it
        ! has_own_tool "$1" || return 0
        rm -rf "$folder"
        case $1 in
            gcc=*) install_gcc "$folder" "${1#*=}" ;;
            openjdk=*) install_jdk "$folder" "$1" ;;
            maven=*) install_maven "$folder" ;;
            *) create_environment "$folder" "$1" ;;
        esac
        touch "$folder/complete"
    } 9>"$folder.lock"
}

# create_environment FOLDER PACKAGE: its OpenSSL trusts what the machine trusts, because some networks add certificates.
create_environment() {
    local certificates=/etc/ssl/certs/ca-certificates.crt
    micromamba create --yes --quiet --prefix "$1" --override-channels --channel conda-forge "$2"
    [[ ! -d $1/ssl || ! -e $certificates ]] || ln -sf $certificates "$1/ssl/cert.pem"
}

# install_gcc FOLDER VERSION: the compiler uses the machine's headers and libraries, and links its own libstdc++.
install_gcc() {
    local platform=linux-64 name compiler
    [[ $HOSTTYPE == x86_64 ]] || platform=linux-$HOSTTYPE
    create_environment "$1" "gxx_impl_$platform=$2"
    # The package's specs set the same run path, but fail if it has a space.
    rm -f "$1"/lib/gcc/*/*/specs
    printf '*link:\n+ %%{!static:-rpath %s/lib}\n' "${1// /\\ }" >"$1/run-path.specs"
    for name in gcc:gcc cc:gcc g++:g++ c++:g++; do
        compiler=("$1"/bin/*-conda-linux-gnu-"${name#*:}")
        printf '#!/usr/bin/env bash\nexec %q --sysroot=/ -specs=%q "$@"\n' "${compiler[0]}" "$1/run-path.specs" |
            install /dev/stdin "$1/bin/${name%:*}"
    done
    ln -s "$1"/bin/*-conda-linux-gnu-gcov "$1/bin/gcov"
}

# install_jdk FOLDER PACKAGE: like Debian's JDK, it trusts the certificates that a network has added to the machine.
install_jdk() {
    local certificate store=$1/lib/jvm/lib/security/cacerts
    create_environment "$1" "$2"
    cp "$store" "$store.copy" # otherwise keytool would change micromamba's cache, through a hard link
    mv "$store.copy" "$store"
    for certificate in /usr/local/share/ca-certificates/*.crt; do
        [[ ! -e $certificate ]] || "$1/lib/jvm/bin/keytool" -importcert -cacerts -storepass changeit -noprompt \
            -alias "$certificate" -file "$certificate"
    done
}

# install_maven FOLDER: lets Debian's Maven fetch the new one, because conda-forge has only older versions.
install_maven() {
    local archive=apache-maven-$maven_version-bin.tar.gz
    mkdir "$1"
    cd "$1" || return
    mvn --batch-mode --quiet "-Dmaven.repo.local=$build/tools/maven" \
        org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
        "-Dartifact=org.apache.maven:apache-maven:$maven_version:tar.gz:bin" "-DoutputDirectory=$1"
    sha256sum --check <<<"$maven_hash  $archive"
    tar -xf "$archive" --strip-components 1
    rm "$archive"
}
