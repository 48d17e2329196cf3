# The linters; sourced after lib.sh. Each finds its files, so it checks a new file in any folder.
# shellcheck shell=bash disable=SC2154

# sources FIND-TEST...: prints the paths of the project's files that pass the tests, one a line.
# It leaves out the stored files of releases, because they must never change, and the
# folders in which another job builds or caches Python.
sources() {
    find . -ignore_readdir_race -type d \( -name .git -o -name build -o -name .venv -o -name venv -o -name node_modules \
        -o -name '.accel.*' -o -name __pycache__ -o -name '*pytest?cache*' \
        -o -path ./ci/suites/released/testdata \) -prune -o -type f \( "$@" \) -printf '%P\n' | sort
}

# scripts PATTERN: prints the paths of the files whose first line matches the pattern.
scripts() {
    # shellcheck disable=SC2016 # it is a program for awk
    sources -true | xargs -d '\n' awk -v pattern="$1" '$0 ~ pattern { print FILENAME } { nextfile }'
}

# install_node does nothing if the machine has Node.js 26 or later. Otherwise it puts conda-forge's first on the PATH.
install_node() {
    local folder=$build/tools/nodejs-26
    ! at_least 26 node --version 2>/dev/null || return 0
    command -v micromamba >/dev/null || die 'needs Node.js 26 or later, or micromamba to install it'
    mkdir -p "$build/tools"
    {
        flock 9 # another job may be installing it
        [[ -x $folder/bin/node ]] ||
            micromamba create --yes --quiet --prefix "$folder" --override-channels --channel conda-forge nodejs=26
    } 9>"$folder.lock"
    PATH=$folder/bin:$PATH
}

shell_lint() {
    { sources -name '*.sh' && scripts '^#!.*[/ ](ba)?sh$'; } | sort -u |
        xargs -d '\n' "$build/venv/bin/shellcheck" -x -P "$root/ci:$root/ci/lib"
}

workflow_lint() {
    local actionlint
    actionlint=$(go_tool github.com/rhysd/actionlint/cmd/actionlint v1.7.12)
    sources -path './.github/workflows/*.y*ml' |
        xargs -d '\n' "$actionlint" -shellcheck "$build/venv/bin/shellcheck" -pyflakes ''
}

# go_format is the quick part of go_lint. The pages' test data has fragments of programs.
go_format() {
    local changes
    changes=$(sources -name '*.go' ! -path '*/testdata/*' | xargs -d '\n' "$(go env GOROOT)/bin/gofmt" -d 2>&1) || true
    [[ ! $changes ]] || die "$changes"
}

golangci_lint() { go_tool github.com/golangci/golangci-lint/v2/cmd/golangci-lint v2.16.0; }

go_lint() { # MODULE [PACKAGE]...
    local lint packages=("${@:2}")
    lint=$(golangci_lint)
    cd "$1" || return
    local -x GOGC=800 GOMEMLIMIT=4GiB # more memory, less processor time
    # The shared cache is faster, but has the paths of other checkouts. If such a checkout is gone, its
    # nolint comments are, too. So only a run with a cache of this checkout can fail the step. With -trimpath,
    # Go's cache would also give it cgo's output with the paths of another checkout.
    "$lint" run --allow-parallel-runners "${packages[@]:-./...}" &>/dev/null ||
        GOLANGCI_LINT_CACHE=$build/golangci-lint GOFLAGS="${GOFLAGS-} -trimpath=false" \
            "$lint" run --allow-parallel-runners "${packages[@]:-./...}"
    go mod tidy -diff
}

# go_files prints the path of each Go file that GOOS compiles.
go_files() {
    local paths='{{println (print $.Dir "/" .)}}{{end}}'
    go list -e -f "{{range .GoFiles}}$paths{{range .TestGoFiles}}$paths{{range .XTestGoFiles}}$paths" ./... | sort
}

# go_lint_of SYSTEM lints the packages with files that Linux does not compile.
go_lint_of() {
    local packages
    mapfile -t packages < <(comm -13 <(go_files) <(GOOS=$1 go_files) | sed 's|/[^/]*$||' | sort -u)
    GOOS=$1 go_lint . "${packages[@]}"
}

# other_systems_lint checks the code that Linux does not use. Requires `needs venv mingw`.
other_systems_lint() {
    local platform
    golangci_lint >/dev/null # for this system
    GOFLAGS="${GOFLAGS-} '-gcflags=all=-dwarf=false -N -l'" go_lint_of darwin # only the linter reads this compilation
    CGO_ENABLED=1 CC=x86_64-w64-mingw32-gcc go_lint_of windows
    GOOS=windows CC=x86_64-w64-mingw32-gcc c_warnings
    cd bindings/python || return
    for platform in win32 darwin; do
        "$build/venv/bin/mypy" --cache-dir "$build/mypy-$platform" --platform $platform src
    done
}

c_format() {
    sources -name '*.[ch]' -o -name '*.[ch]pp' | xargs -d '\n' "$build/venv/bin/clang-format" --dry-run --Werror
}

# c_warnings compiles the C files of the library with warnings as errors, for GOOS and with CC. The builds
# of users do not, because a new warning of a later compiler must not break an installation.
c_warnings() (
    local file
    export CGO_ENABLED=1
    cd "$root/cabi" || return
    folder=$(mktemp -d) # not in build, where Go would take cgo's output for a package
    trap 'rm -rf "$folder"' EXIT
    go list -find -f '{{join .CgoFiles "\n"}}' | xargs go tool cgo -objdir "$folder" # writes _cgo_export.h
    for file in $(go list -find -f '{{join .CFiles " "}}'); do
        ${CC:-gcc} -O2 -Wall -Wextra -Werror -pthread -I. -I"$folder" -c "$file" -o "$folder/checked.o"
    done
)

# These old files are fragments of the pages' programs, or inputs of tests.
exempt_from_ruff=(
    conformance/bazel/testdata/python_test.py
    conformance/cmd/conform/testdata/mybroker.py
    ci/suites/pages/testdata/testing.py
)

python_files() { { sources -name '*.py' -o -name '*.pyi' && scripts '^#!.*python'; } | sort -u; }

python_lint() {
    local files
    mapfile -t files < <(python_files | grep -vxFf <(printf '%s\n' "${exempt_from_ruff[@]}"))
    "$build/venv/bin/ruff" check --cache-dir "$build/ruff" "${files[@]}"
    "$build/venv/bin/ruff" format --cache-dir "$build/ruff" --check "${files[@]}"
}

# python_types checks the binding with its tests, and all other Python except tests and their data.
# Each other folder has a run of its own, because files in two folders may have the same name.
python_types() {
    local files file folder mypy=("$build/venv/bin/mypy" --cache-dir "$build/mypy" --scripts-are-modules)
    local -A others
    mapfile -t files < <(python_files | grep -vE '^bindings/python/|(^|/)(testdata/|test_[^/]*$|conftest[.]py$)')
    for file in "${files[@]/#/$root/}"; do others[${file%/*}]+=$file$'\n'; done
    mapfile -t files < <(python_files | sed -n 's|^bindings/python/||p')
    cd bindings/python || return
    MYPYPATH=examples/fastapi "${mypy[@]}" "${files[@]}"
    for folder in "${!others[@]}"; do
        printf %s "${others[$folder]}" | xargs -d '\n' "${mypy[@]}" --no-explicit-package-bases
    done
}

npm_folder=$build/tools/npm

# install_npm_tools installs Node.js, and the linters that run in it into $npm_folder.
install_npm_tools() {
    local tools=(oxlint@1.101.0 pyright@1.1.414 typescript@7.1.2 @types/node@26.6.13)
    install_node
    [[ ${tools[*]} != "$(cat "$npm_folder/contents" 2>/dev/null)" ]] || return 0
    rm -rf "$npm_folder"
    # By default, Node.js ignores the certificates that a network has added to the machine.
    NODE_USE_SYSTEM_CA=1 npm install --prefix "$npm_folder" --cache "$npm_folder/cache" \
        --ignore-scripts --no-package-lock --no-audit --no-fund --no-update-notifier "${tools[@]}"
    rm -rf "$npm_folder/cache"
    echo "${tools[*]}" >"$npm_folder/contents"
}

# pyright_pages checks the Python programs of the pages.
pyright_pages() {
    install_npm_tools
    EVENTBROKER_PYRIGHT=$npm_folder/node_modules/.bin/pyright go_test -count=1 -run '^TestPyright$' ./ci/suites/pages
}

javascript_lint() {
    local files page pages=(conformance/kit/report/page broker/admin/web/page)
    install_npm_tools
    files=$(sources -name '*.js' -o -name '*.[cm]js')
    xargs -d '\n' "$npm_folder/node_modules/.bin/oxlint" --deny-warnings <<<"$files"
    # The scripts of a page run in a browser, and share one scope. All others run in Node.js.
    for page in "${pages[@]}"; do
        grep "^$page/" <<<"$files" | javascript_types --lib es2024,dom --module preserve --moduleDetection legacy
        files=$(grep -v "^$page/" <<<"$files")
    done
    javascript_types --lib es2024 --module nodenext --typeRoots "$npm_folder/node_modules/@types" --types node <<<"$files"
}

# These old files declare no types, so they are exempt from the errors that follow from that.
# Other errors count, for example an unknown name or too many arguments.
exempt_from_types=(
    conformance/kit/report/page/{card,elements,listing,matrix,page,timeline}.js
)
exempt_type_errors='70..|1375|1804[78]|2322|2339|2345|2488|2531|2538|2739|2741'

# javascript_types OPTION...: checks the types in the files that standard input names.
javascript_types() {
    local files output exempt
    mapfile -t files
    output=$("$npm_folder/node_modules/.bin/tsc" --allowJs --checkJs --strict --noEmit --skipLibCheck \
        --target es2024 --pretty false "$@" "${files[@]}") && return
    exempt="^($(IFS='|' && echo "${exempt_from_types[*]}"))[(][0-9,]+[)]: error TS($exempt_type_errors):"
    # An indented line continues an error. If tsc fails without output, the empty line counts as an error.
    awk -v exempt="$exempt" '!/^ / { counts = $0 !~ exempt } counts { print; failed = 1 } END { exit failed }' <<<"$output"
}
