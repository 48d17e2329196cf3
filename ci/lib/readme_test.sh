#!/usr/bin/env bash
# Installs and runs the workers of the README and of the pages for Go and C++, and the command, outside
# this tree, as a new user does. A copy of the tree stands in for GitHub.
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

# runs COMMAND: runs the command, and stops the worker that it may start.
runs() {
    echo "$1"
    "$root/ci/lib/until_billed.sh" bash -euc "$1" | tee -a "$work/out"
}

# says PAGE TEXT: fails unless the page contains this code.
says() { grep -qF "\`$2\`" "$root/$1" || die "$1 does not contain \`$2\`"; }

# tries PAGE COMMAND: runs a command that the page contains.
tries() {
    says "$1" "$2"
    runs "$2"
}

# worked TIMES: fails unless this number of workers has billed the book.
worked() {
    [[ $(grep -cx 'billed book' "$work/out") -eq $1 ]] || die "\"billed book\" was not printed $1 times"
    rm "$work/out"
}

# installs_command COMMAND: runs a command of the page, and then the program that it installs.
installs_command() {
    rm -f "$work/bin/eventbroker"
    GOBIN=$work/bin tries broker/docs/install.md "$1"
    "$work/bin/eventbroker" --version
}

from_github() {
    local page line
    for page in README.md broker/README.md bindings/cpp/README.md; do
        while read -r line; do runs "${line#$ }"; done < <(readme console "$page")
    done
    tries README.md '.venv/bin/python worker.py'
    worked 3
    installs_command 'go install github.com/eventbroker/eventbroker/broker/cmd/eventbroker@latest'
}

from_a_checkout() {
    local page=broker/docs/install.md
    git clone --quiet "$work/github.git" "$work/checkout"
    cp worker.go "$work/checkout"
    PATH=$PWD/.venv/bin:$PATH
    cd "$work/checkout"
    tries $page 'go run worker.go'
    installs_command 'go install ./broker/cmd/eventbroker'
    tries $page 'pip install ./bindings/python'
    "$work/new/.venv/bin/eventbroker" --version
    runs 'python ../new/worker.py'
    says $page "-DFETCHCONTENT_SOURCE_DIR_EVENTBROKER=\"\$PWD\""
    runs "cmake -S ../new -B build -DFETCHCONTENT_SOURCE_DIR_EVENTBROKER=\$PWD && cmake --build build && build/worker"
    worked 3
}

main() {
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    copy_tree "$work/github.git"
    export GIT_CONFIG_COUNT=2 GIT_CONFIG_KEY_1=url.$work/github.git.insteadOf \
        GIT_CONFIG_VALUE_1=https://github.com/eventbroker/eventbroker GOPRIVATE=github.com/eventbroker
    mkdir "$work/new"
    cd "$work/new"
    readme go broker/README.md >worker.go
    readme python >worker.py
    readme cpp bindings/cpp/README.md >worker.cpp
    readme cmake bindings/cpp/README.md >CMakeLists.txt
    from_github
    from_a_checkout
}

main
