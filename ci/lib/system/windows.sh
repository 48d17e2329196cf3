# Windows, in Git Bash: names what the machine lacks. ci/lib/needs.sh lists the names that each system defines.
# shellcheck shell=bash disable=SC2034,SC2154
source "$root/ci/lib/system/windows_kit.sh"
source "$root/ci/lib/system/manual.sh"
source "$root/ci/lib/system/windows_path.sh"

python=python
export CC=${CC:-gcc} CXX=${CXX:-g++}
GSON_JAR=$(cygpath -m "$GSON_JAR")

for_target() { "$@"; }

run_kit() { exec "$kit/bin/conform.exe" "$@"; }

jdk_homes() {
    [[ -z ${JAVA_HOME-} ]] || cygpath -u "$JAVA_HOME"
    type -aP javac | sed 's|/bin/[^/]*$||'
}

install_command() {
    local pacman='C:/msys64/usr/bin/pacman -S --needed mingw-w64-ucrt-x86_64'
    case $1 in
        golang) echo 'winget install GoLang.Go' ;;
        python=*) echo "winget install Python.Python.${1#*=}" ;;
        openjdk=*) echo "winget install EclipseAdoptium.Temurin.${1#*=}.JDK" ;;
        libgoogle-gson-java) echo "$get_gson  # needs Maven; or set GSON_JAR to a jar of Gson" ;;
        *)
            echo 'winget install MSYS2.MSYS2  # and add C:/msys64/ucrt64/bin to the PATH'
            case $1 in
                g++ | libc6-dev) echo "$pacman-gcc" ;;
                ninja-build) echo "$pacman-ninja" ;;
                nlohmann-json3-dev) echo "$pacman-nlohmann-json" ;;
                *) echo "$pacman-${1%=*}" ;;
            esac
            ;;
    esac
}
