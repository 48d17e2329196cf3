#!/usr/bin/env bash
# Types the pages' commands for installing, as a new user does: with a checkout, and in projects outside it.
# Needs Maven and JDK 25 or later. Arguments select some of the functions try_NAME.
# shellcheck disable=SC2016 # the shell that runs a page's command expands its variables
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

install_page=broker/docs/install.md

# runs COMMANDS: runs the lines in one shell until one fails, and stops the worker that they may start.
runs() {
    local commands
    lines commands <<<"${1:?the page has no such commands}"
    echo "$1"
    # Bash's -e would ignore a failure before &&.
    "$root/ci/lib/until_billed.sh" bash -uc 'for line; do eval "$line" || exit; done' bash "${commands[@]}" | tee "$work/out"
}

# follows LANGUAGE PAGE: runs the page's first block in this language.
follows() { runs "$(readme "$1" "$2" | sed 's/^\$ //')"; }

# says PAGE TEXT: fails unless the page contains this code.
says() { grep -qF "\`$2\`" "$root/$1" || die "$1 does not contain \`$2\`"; }

# tries PAGE COMMAND: runs a command that the page contains.
tries() {
    says "$1" "$2"
    runs "$2"
}

# printed LINE: fails unless the latest commands have printed the line. Maven may leave a colour code before it.
printed() { grep -q "$1\$" "$work/out" || die "\"$1\" was not printed"; }

activate_venv() {
    python3 -m venv .venv
    PATH=$PWD/.venv/bin:$PATH
}

try_readme() {
    local activate
    cd "$EVENTBROKER"
    unset EVENTBROKER
    follows console README.md
    cd ../shop
    readme python >worker.py
    activate=$(readme console | grep -o 'source .*') # each call of runs has its own shell
    says README.md 'python worker.py'
    runs "$activate && unset BROKER && python worker.py"
    printed 'billed book'
    runs "$activate && $(grep '^eventbroker status' "$root/README.md")"
}

try_go() {
    readme go broker/README.md >worker.go
    follows console broker/README.md
    printed 'billed book'
    tries broker/README.md 'go doc github.com/eventbroker/eventbroker/broker/event'
    tries $install_page 'go install -C "$EVENTBROKER" -buildvcs=false ./broker/cmd/eventbroker'
    "$GOPATH/bin/eventbroker" --version
}

try_tutorial() {
    follows sh broker/docs/tutorial.md
    ./shop 1 ann book
    "$GOPATH/bin/eventbroker" find shop.db orders order-1
}

# Git refuses a checkout that another user owns, and Go asks Git for the commit unless a flag says otherwise.
try_foreign_checkout() {
    export GOENV=off GOFLAGS='' GIT_TEST_ASSUME_DIFFERENT_OWNER=1 GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1
    ! git -C "$EVENTBROKER" status 2>/dev/null || die 'Git accepts the checkout'
    runs "$(grep -rhoE --include='*.md' 'go install -C [^`&]*' "$EVENTBROKER")"
}

try_watermill() {
    readme go bindings/watermill/README.md | sed 's/"a book"/"book"/' >main.go # the word that stops a worker
    follows console bindings/watermill/README.md
    printed 'billed book'
}

try_c() {
    readme c cabi/README.md >app.c
    follows console cabi/README.md
    ldd app | grep -F "$PWD/lib/libeventbroker.so.2"
}

# cpp_worker [LINE]: builds and runs the worker for C++. The line takes the place of add_subdirectory.
cpp_worker() {
    readme cpp bindings/cpp/README.md >worker.cpp
    readme cmake bindings/cpp/README.md | sed "s/^add_subdirectory.*/${1-&}/" >CMakeLists.txt
    follows console bindings/cpp/README.md
    printed 'billed book'
}

try_cpp() { cpp_worker; }

try_prefix() {
    runs "$(readme console $install_page | sed -e 's/^\$ //' -e '$i HOME=$PWD')" # Go's caches are in the real home
    ls .local/lib*/libeventbroker.so.2 .local/include/eventbroker/broker.hpp
    says $install_page 'find_package(eventbroker REQUIRED)'
    CMAKE_PREFIX_PATH=$PWD/.local cpp_worker 'find_package(eventbroker REQUIRED)'
    ldd build/worker | grep -F "$PWD/.local/"
}

try_java() {
    sed -n '/^import io.github/,/^}/p' "$root/bindings/java/README.md" >Main.java
    follows console bindings/java/README.md
    printed 'billed a book to Ada'
}

try_maven_with_old_go() {
    source "$root/ci/suites/pages/testdata/failures.sh"
    old_go
    ! mvn --batch-mode -f "$EVENTBROKER/bindings/java" validate >output || die 'Maven accepts an old Go'
    grep 'too old; install Go 1.27' output
}

# The installed package stands in for the user's broker.
try_python_and_kit() {
    activate_venv
    follows console bindings/python/README.md
    echo 'from eventbroker import EventBroker as Broker' >mybroker.py
    readme python conformance/ADAPTERS.md | sed s/mybroker.Refused/builtins.ValueError/ >my_adapter.py
    follows console conformance/README.md
    "$GOPATH/bin/conform" run --profile core --adapter mine='python3 my_adapter.py' --write-baseline main.json
    rm "$GOPATH/bin/conform" # a job installs its own
    GITHUB_STEP_SUMMARY=summary.md runs "$(readme sh conformance/README.md | sed '/unless the adapter is serial/d')"
    [[ -s summary.md ]] || die 'the job wrote no summary'
}

try_dramatiq() {
    activate_venv
    follows console broker/docs/dramatiq.md
    readme python broker/docs/dramatiq.md >tasks.py
    python tasks.py
}

try_fastapi() {
    activate_venv
    runs "$(readme console bindings/python/examples/fastapi/README.md | sed -e 's/^\$ //' -e '/uvicorn/d')" # it never ends
}

try_packages() {
    activate_venv
    tries $install_page 'pip wheel "$EVENTBROKER/bindings/python"'
    tries $install_page 'pip install build && python -m build --sdist --outdir . "$EVENTBROKER/bindings/python"'
    ls eventbroker-*.whl eventbroker-*.tar.gz
}

# with_git_url PATTERN: prints the pieces of code on the page that contain the pattern, with the placeholders filled in.
with_git_url() {
    sed -n '/^## From a Git URL/,/^## /p' "$root/$install_page" | grep -o '`[^`]*`' | grep "$1" |
        sed -e 's/`//g' -e "s|GIT_URL|file://$work/tree.git|" -e s/COMMIT/main/
}

try_git_url() {
    activate_venv
    runs "$(with_git_url 'pip install')"
    .venv/bin/eventbroker --version
    readme python >worker.py
    runs 'python worker.py'
    printed 'billed book'
    with_git_url FetchContent >fetch.cmake
    cpp_worker 'include(fetch.cmake)'
}

main() {
    local name names=("$@")
    [[ $# -gt 0 ]] || lines names < <(compgen -A function try_ | sed s/try_//)
    find_jdk || die 'needs JDK 25 or later'
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    copy_tree "$work/tree.git"
    export EVENTBROKER="$work/my checkout" # the space finds missing quotes
    git clone --quiet "$work/tree.git" "$EVENTBROKER"
    unset EVENTBROKER_LIBRARY LD_LIBRARY_PATH PYTHONPATH

    # A command that would fetch the project fails before it asks a server.
    export GONOPROXY=github.com/eventbroker GOVCS=github.com/eventbroker:off GIT_ALLOW_PROTOCOL=file
    # The commands install nothing into the contributor's home.
    GOMODCACHE=$(go env GOMODCACHE)
    export GOMODCACHE MAVEN_OPTS="-Dmaven.repo.local=$work/maven ${MAVEN_OPTS-}"
    for name in "${names[@]}"; do
        echo "== $name"
        export GOPATH=$work/gopath-$name GOBIN=$work/gopath-$name/bin
        mkdir "$work/$name"
        cd "$work/$name"
        ("try_$name")
    done
}

main "$@"
