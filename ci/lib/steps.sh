# Runs a table of steps; sourced by ci/test and ci/prove, after kit.sh.
# shellcheck shell=bash disable=SC2154
#
# The command defines the function `steps VISIT`. It calls VISIT for each step with
# - when the step runs: "always", or "all" for only with --all,
# - its uses in packages.txt; if kit is among them, the kit is built first,
# - its name, and its command.

# selected WHEN NAME: reports whether this run includes the step.
selected() {
    local pattern
    [[ ${#patterns[@]} -gt 0 ]] || { [[ $1 == always || $all ]] && return; }
    for pattern in "${patterns[@]}"; do
        # shellcheck disable=SC2053 # it is a pattern
        [[ ${2,,} != ${pattern,,} ]] || return 0
    done
    return 1
}

print_name() {
    local remark=''
    [[ $1 != all ]] || remark='  (with --all)'
    ! selected "$1" "$3" || echo "$3$remark"
}

print_uses() { ! selected "$1" "$3" || echo "$2"; }

# figures LINES COMMAND...: runs the command of a step. If it passes, its last lines are printed.
figures() {
    "${@:2}" | tee "$logs/output"
    tail -n "$1" "$logs/output" >"$logs/figures"
}

# run WHEN USES NAME COMMAND...: runs the step if it is selected. If it fails, the next
# steps still run, so that you see all failures.
run() {
    selected "$1" "$3" || return 0
    if [[ $2 == *kit* && ! $built ]]; then
        build_kit
        built=yes
    fi
    rm -f "$logs/figures"
    local - # set +e ends with this function
    set +e
    step "${@:3}"
    case $? in
        0) passed=$((passed + 1)) ;;
        "$exit_skipped") skipped=$((skipped + 1)) ;;
        *) failed+=("$3") ;;
    esac
    [[ ! -e $logs/figures ]] || cat "$logs/figures"
}

print_slowest() {
    [[ ${#durations[@]} -gt 1 ]] || return 0
    echo "The slowest steps, of $((SECONDS / 60)) min $((SECONDS % 60)) s in all:"
    printf '%s\n' "${durations[@]}" | sort -rn | sed -n 1,10p
}

# run_steps ARGUMENT...: takes --help, --list, --all, or patterns for the names of steps.
run_steps() {
    only_on_linux
    local all='' list='' names=() patterns=() built='' passed=0 skipped=0 failed=() uses argument command=ci/${0##*/}
    for argument in "$@"; do
        helps "$argument"
        case $argument in
            --all) all=yes ;;
            --list) list=yes ;;
            -*) die "$argument is no option: $command --help" ;;
            *)
                patterns=("$argument")
                [[ $(steps print_name) ]] || die "no step is called \"$argument\": $command --list (ci/test and ci/prove have different steps)"
                names+=("$argument")
                ;;
        esac
    done
    patterns=("${names[@]}")
    [[ ! $list ]] || { all=yes && steps print_name && exit; }
    [[ ! $all || ${#names[@]} -eq 0 ]] || die 'give --all or names of steps, not both'
    cd "$root" || return
    mapfile -t uses < <(steps print_uses | tr ' ' '\n' | sort -u)
    needs "${uses[@]}"
    steps run
    [[ ! $built || -x build/bin/adapter-java ]] || echo 'Java is left out, because it needs JDK 22 or later'
    print_slowest
    echo "$passed passed, ${#failed[@]} failed$([[ $skipped -eq 0 ]] || echo ", $skipped skipped")"
    [[ ${#failed[@]} -eq 0 ]] || die "failed: $(printf '%s; ' "${failed[@]}")"
}
