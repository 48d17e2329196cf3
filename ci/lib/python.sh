# Tests the Python package, also with other interpreters and with servers; sourced after lib.sh. Requires `needs kit venv`.
# shellcheck shell=bash disable=SC2154

# python_tests PURE OPTION...: runs pytest. If PURE is 1, the tests leave out the accelerator.
python_tests() (
    cd "$root/bindings/python" && EVENTBROKER_PURE=$1 flock --shared --close "$build/python.lock" "$build/venv/bin/pytest" -q "${@:2}"
)

# With the GIL, and free-threaded. release.yaml has the same list.
python_versions=(3.15 3.15t)

# find_python VERSION: prints the path of this Python. It looks in the PATH and in pyenv, and then takes it
# from conda-forge if the machine has micromamba.
find_python() {
    local python tool=$build/tools/python-$1 package="python=$1.*=*_cp${1/./}"
    local show='import sys; print("%d.%d%s" % (*sys.version_info[:2], sys.abiflags))'
    for python in "python$1" "${PYENV_ROOT:-$HOME/.pyenv}/versions/${1%t}"*/bin/python "$tool/bin/python"; do
        [[ $("$python" -c "import ctypes, ensurepip; $show" 2>/dev/null) != "$1" ]] || { command -v "$python" && return; }
    done
    [[ $1 != *t ]] || package=python-freethreading=${1%t}
    [[ $1 != 3.9 ]] || package=python=$1 # it has only one build
    command -v micromamba >/dev/null &&
        micromamba create --yes --quiet --prefix "$tool" --override-channels --channel conda-forge "$package" >&2 &&
        echo "$tool/bin/python"
}

# python_environment PYTHON FOLDER PACKAGE...: creates a virtual environment with pytest and these packages.
python_environment() {
    "$1" -m venv "$2"
    "$2/bin/pip" install --quiet --disable-pip-version-check --constraint "$root/ci/lib/requirements.txt" pytest "${@:3}"
}

# python_interpreters builds one wheel and tests it with each version. Its last line names those that it left out.
python_interpreters() {
    local version python tested=() missing=()
    folder=$(mktemp -d)
    trap 'rm -rf "$folder"' EXIT # runs at the end of the step, which is a subshell
    cd "$root/bindings/python" || return
    "$build/venv/bin/pip" wheel --quiet --no-build-isolation --no-deps --wheel-dir "$folder" .
    for version in "${python_versions[@]}"; do
        python=$(find_python "$version") || { missing+=("$version") && continue; }
        python_environment "$python" "$folder/$version" dramatiq pyinstaller pytest-xdist
        tests/installed.sh "$folder/$version" "$folder"/eventbroker-*.whl
        # All tests, because only without the GIL threads run at once. gevent may have no wheel for this build.
        [[ $version != *t ]] || "$folder/$version/bin/pytest" -q -n auto --ignore tests/test_greenlets.py
        tested+=("$version")
    done
    [[ ${#tested[@]} -gt 0 ]] || { echo "needs Python ${missing[*]}, or micromamba to install them" && exit "$exit_skipped"; }
    echo "tested with Python ${tested[*]}; left out: ${missing[*]:-none}"
}

# python_too_old tries the version that Apple ships.
python_too_old() {
    local python output folder=$build/python-too-old
    python=$(find_python 3.9) || { echo 'needs Python 3.9, or micromamba to install it' && exit "$exit_skipped"; }
    "$python" -m venv --clear "$folder"
    ! output=$("$folder/bin/pip" install "$root/bindings/python" 2>&1) || die 'Python 3.9 installs the package'
    [[ $output == *'needs Python 3.15 or later, but this is 3.9.'* && $output != *Traceback* ]] || die "$output"
}

# With setproctitle, the servers overwrite the arguments of the process before the Go runtime reads them.
python_servers() {
    python_environment python3 "$build/venv-servers" celery==5.7.0 gunicorn==27.0.1 setproctitle==1.3.8
    cd "$root/bindings/python" && "$build/venv-servers/bin/pytest" -q tests/forking_servers.py
}

# python_django takes PostgreSQL from conda-forge if the machine lacks it, because Debian's package starts a server.
python_django() {
    local found=(/usr/lib/postgresql/*/bin/initdb)
    local programs=${found[0]%/*}
    if [[ ! -x $programs/initdb ]]; then
        command -v micromamba >/dev/null || { echo 'needs PostgreSQL, or micromamba to install it' && exit "$exit_skipped"; }
        folder=$(mktemp -d) # the server may run as another user, who cannot read the checkout
        trap 'rm -rf "$folder"' EXIT
        chmod 755 "$folder"
        micromamba create --yes --quiet --prefix "$folder/postgresql" --override-channels --channel conda-forge postgresql=18
        programs=$folder/postgresql/bin
    fi
    python_environment python3 "$build/venv-django" django==6.1.4 'psycopg[binary]==3.3.11'
    cd "$root/bindings/python" && PATH=$programs:$PATH "$build/venv-django/bin/pytest" -q tests/django_worker.py
}

python_shop() {
    python_environment python3 "$build/venv-servers" gunicorn==27.0.1 fastapi httpx
    cd "$root/bindings/python" && "$build/venv-servers/bin/pytest" -qs examples/fastapi_in_gunicorn.py
}

# dramatiq_suite OPTION...: runs dramatiq's own tests with our broker; tests/dramatiq_suite.py has their fixtures.
# It never unpacks dramatiq's conftest.py and common.py, because they connect to local servers, and empty a Redis.
dramatiq_suite() {
    local pin folder ours=$root/bindings/python
    pin=$(grep '^dramatiq==' "$root/ci/lib/requirements.txt")
    folder=$build/tools/${pin/==/-}
    if [[ ! -e $folder/tests/common.py ]]; then
        "$build/venv/bin/pip" download --quiet --disable-pip-version-check --no-deps --no-binary dramatiq --dest "$folder" "$pin"
        tar -xf "$folder"/*.tar.gz -C "$folder" --strip-components 1 --wildcards '*/tests/test_*.py'
        touch "$folder/tests/__init__.py"
        echo 'from dramatiq_suite import *' >"$folder/tests/common.py"
    fi
    cd "$folder/tests" || return
    PYTHONPATH=$ours/src:$ours/tests flock --shared --close "$build/python.lock" "$build/venv/bin/pytest" -q -p dramatiq_suite \
        -p no:cacheprovider -o faulthandler_timeout=600 -o faulthandler_exit_on_timeout=true "$@"
}
