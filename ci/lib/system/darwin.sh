# macOS: names what the machine lacks for Homebrew. ci/lib/needs.sh lists the names that each system defines.
# shellcheck shell=bash disable=SC2154
source "$root/ci/lib/system/unix.sh"
source "$root/ci/lib/system/manual.sh"

# For Bash 3.2, an empty array is an unset variable.
set +u

# On ARM, Apple's compiler does not search Homebrew's headers.
export CPLUS_INCLUDE_PATH=${CPLUS_INCLUDE_PATH:+$CPLUS_INCLUDE_PATH:}${HOMEBREW_PREFIX:-/opt/homebrew}/include

# Homebrew does not register its JDK with java_home.
jdk_homes() {
    echo "${JAVA_HOME-}"
    /usr/libexec/java_home -v 25+ 2>/dev/null || true
    printf '%s/opt/openjdk/libexec/openjdk.jdk/Contents/Home\n' "${HOMEBREW_PREFIX:-/opt/homebrew}" /usr/local
}

install_command() {
    case $1 in
        gcc | g++ | libc6-dev) echo 'xcode-select --install' ;;
        golang) echo 'brew install go' ;;
        python=*) echo 'brew install python' ;;
        ninja-build) echo 'brew install ninja' ;;
        nlohmann-json3-dev) echo 'brew install nlohmann-json' ;;
        openjdk=*) echo 'brew install openjdk' ;;
        libgoogle-gson-java) printf '%s\n' 'brew install maven' "$get_gson" ;;
        *) echo "brew install ${1%=*}" ;;
    esac
}
