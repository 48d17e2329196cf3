# Windows from Linux: MinGW builds the kit, and Wine runs it; sourced by linux.sh.
# shellcheck shell=bash disable=SC2034,SC2154

# These are older than the project requires, because conda-forge offers us no later ones for Windows.
# WINE_PYTHON and WINE_JDK select others.
wine_python_package=python=3.14.6
wine_jdk_package=openjdk=24.0.2
wine_python=${WINE_PYTHON:-$build/tools/windows-${wine_python_package/=/-}}
wine_jdk=${WINE_JDK:-$build/tools/windows-${wine_jdk_package/=/-}/Library/lib/jvm}

without_micromamba='Python and the JDK for Windows come from conda-forge. Install micromamba and put it on the PATH, or set WINE_PYTHON and WINE_JDK to the folders with python.exe and bin/java.exe'

# can_use_wine reports whether Python and the JDK for Windows are there or can be installed.
can_use_wine() { [[ -e $wine_python/python.exe && -e $wine_jdk/bin/java.exe ]] || command -v micromamba >/dev/null; }

# from_conda_forge PACKAGE=VERSION: installs a package for Windows into build/tools, unless it is there.
from_conda_forge() {
    local folder=$build/tools/windows-${1/=/-}
    [[ ! -e $folder/complete ]] || return 0
    command -v micromamba >/dev/null || die "$without_micromamba"
    rm -rf "$folder"
    micromamba create --yes --quiet --prefix "$folder" --platform win-64 --override-channels --channel conda-forge "$1" >&2 ||
        die "micromamba cannot install $1 for Windows"
    rm -rf "${folder:?}/lib" # micromamba puts pip there, and Python would take the folder for Lib
    if [[ $1 == python=* ]]; then # Wine 8 lacks CopyFile2 and a part of WMI, and Python works without both
        echo 'import _winapi; del _winapi.CopyFile2' >"$folder/Lib/sitecustomize.py"
        rm "$folder/DLLs/_wmi.pyd"
    fi
    touch "$folder/complete"
}

# windows_python_folder installs Python for Windows if it is missing, and prints its folder.
windows_python_folder() {
    [[ ${WINE_PYTHON-} ]] || from_conda_forge "$wine_python_package" || return
    [[ -e $wine_python/python.exe ]] || die "WINE_PYTHON must be a folder with python.exe: $wine_python"
    realpath "$wine_python"
}

# windows_jdk_folder installs the JDK for Windows if it is missing, and prints its folder.
windows_jdk_folder() {
    [[ ${WINE_JDK-} ]] || from_conda_forge "$wine_jdk_package" || return
    [[ -e $wine_jdk/bin/java.exe ]] || die "WINE_JDK must be a folder with bin/java.exe: $wine_jdk"
    realpath "$wine_jdk"
}

# use_wine makes the rest of this shell build the kit for Windows, and installs Python and the JDK for it.
# At its end, the shell ends all programs of Wine. Requires `needs kit wine`.
# shellcheck disable=SC2329 # kit.sh calls the functions
use_wine() {
    source "$root/ci/lib/system/windows_kit.sh"
    wine_python=$(windows_python_folder)
    wine_jdk=$(windows_jdk_folder)
    export WINEPATH="Z:$wine_python;Z:$wine_jdk/bin" WINE_SECONDS=${WINE_SECONDS:-3600}
    WINEPATH=${WINEPATH//\//\\}
    trap '"$root/ci/wine" --stop' EXIT
    # In C++23, MinGW's GCC 12 defines type_info::operator==, which its static library has, too.
    cmake_options+=(-DCMAKE_SYSTEM_NAME=Windows '-DCMAKE_EXE_LINKER_FLAGS=-static -Wl,--allow-multiple-definition')

    for_target() {
        GOOS=windows GOARCH=amd64 CC=x86_64-w64-mingw32-gcc CXX=x86_64-w64-mingw32-g++ WINDOWS_PYTHON=$wine_python "$@"
    }
    run_kit() { "$root/ci/wine" "$kit/bin/conform.exe" "$@"; }
    if ! find_jdk; then # a JDK for Linux compiles the same classes faster
        find_jdk() { true; }
        javac() { "$root/ci/wine" "$wine_jdk/bin/javac.exe" "$@"; }
    fi
}
