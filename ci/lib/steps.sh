# Runs a table of steps; sourced by ci/test, ci/prove, ci/soak and ci/strength, after kit.sh.
# shellcheck shell=bash disable=SC2154
#
# The command defines the function `steps VISIT`. It calls VISIT for each step with
# - its job. The steps of a job run one after the other, so they may share a folder or a server.
#   Several jobs run at the same time, and begin in the order of the table. The job "alone" runs last, by itself.
# - its uses in packages.txt. If kit is among them, the kit is built first.
# - its name, and its command.

# The names of steps or jobs that the user has asked for.
patterns=()

# selected JOB NAME: reports whether this run includes the step.
selected() {
    local pattern
    for pattern in "${patterns[@]:-*}"; do
        # shellcheck disable=SC2053 # it is a pattern
        [[ $1 != "$pattern" && ${2,,} != ${pattern,,} ]] || return 0
    done
    return 1
}

# print_name appends $remark, which the table may set for a step.
print_name() { ! selected "$1" "$3" || printf '%-9s %s\n' "$1" "$3${remark-}"; }

print_uses() { ! selected "$1" "$3" || echo "$2"; }

refuse_name() { # NAME
    patterns=("*$1*")
    [[ ! $1 || ! $(steps print_name) ]] || die "no step is called \"$1\"; '*$1*' matches those that contain it"
    die "no step is called \"$1\": ci/${0##*/} --list (ci/test, ci/prove and ci/strength have different steps)"
}

# choose_steps ARGUMENT...: takes --help, --list, and patterns for the names of steps or jobs.
choose_steps() {
    local argument names=() list='' command=ci/${0##*/}
    helps "$@"
    for argument in "$@"; do
        case $argument in
            --list) list=yes ;;
            -*) die "takes no $argument in this place: $command --help" ;;
            *)
                patterns=("$argument")
                [[ $argument && $(steps print_name) ]] || refuse_name "$argument"
                names+=("$argument")
                ;;
        esac
    done
    patterns=("${names[@]}")
    [[ ! $list ]] || { steps print_name && exit; }
}

# begin_run installs what the chosen steps need, and creates the folder in which the jobs share their state.
begin_run() {
    local uses
    only_on_linux
    cd "$root" || return
    mapfile -t uses < <(steps print_uses | tr ' ' '\n' | sort -u)
    needs "${uses[@]}"
    compile_once
    shared=$(mktemp -d)
    trap 'rm -rf "$shared"' EXIT
    touch "$shared/results"
}

# need_kit builds the kit once in a run. Other jobs wait for the build, and end if it has failed.
need_kit() {
    {
        flock 9
        if [[ ! -e $shared/built ]]; then
            mkdir "$shared/building" 2>/dev/null || exit
            build_kit
            touch "$shared/built"
        fi
    } 9>"$shared/lock"
    export EVENTBROKER_BUILD=$build # Go's tests then use the kit, instead of building parts of it again
}

# require_seed sets EVENTBROKER_SEED to 1, unless the user has chosen a seed.
require_seed() {
    export EVENTBROKER_SEED=${EVENTBROKER_SEED:-1}
    [[ $EVENTBROKER_SEED =~ ^[1-9][0-9]{0,11}$ ]] || die "EVENTBROKER_SEED is \"$EVENTBROKER_SEED\", but must be a number from 1 on"
}

# by_seed VARIANT...: prints the first variant for the seed 1, the second for the seed 2, and so on in turn.
by_seed() { echo "${@:(EVENTBROKER_SEED - 1) % $# + 1:1}"; }

# figures LINES COMMAND...: runs the command of a step. If it passes, the run prints these lines of its output.
figures() {
    "${@:2}" | tee "$shared/output-$worker"
    tail -n "$1" "$shared/output-$worker" >"$shared/figures-$worker"
}

# run_step USES NAME COMMAND...: runs a step, and records its result. If it fails, the next
# steps still run, so that you see all failures.
run_step() {
    local result=failed
    [[ $1 != *kit* ]] || need_kit
    : >"$shared/figures-$worker"
    local - # set +e ends with this function
    set +e
    step "${@:2}" </dev/null
    case $? in
        0) result=passed ;;
        "$exit_skipped") result=skipped ;;
    esac
    echo "$result $2" >>"$shared/results" || exit
    cat "$shared/figures-$worker"
}

run_in_job() { [[ $1 != "$job" ]] || ! selected "$1" "$3" || run_step "${@:2}"; }

# run_job runs the steps of $job.
run_job() { steps run_in_job; }

# take_jobs JOB...: runs each of these jobs that no other worker has taken.
take_jobs() {
    local job
    for job in "$@"; do
        if mkdir "$shared/taken/$job" 2>/dev/null; then run_job; fi
    done
}

# start_workers COUNT JOB...: it is a pipe, because a background process would ignore Ctrl-C, and so would its tests.
start_workers() {
    local worker=$(($1 - 1))
    [[ $1 -gt 0 ]] || return 0
    take_jobs "${@:2}" >&3 3>&- | start_workers $worker "${@:2}"
}

# run_jobs runs the jobs with which the lines of standard input begin.
run_jobs() {
    local jobs workers=$(($(nproc) / 2 + 2)) # on two cores, two jobs compute while the third mostly waits
    mapfile -t jobs < <(awk '$1 != "alone" && !seen[$1]++ { print $1 }')
    rm -rf "$shared/taken"
    mkdir "$shared/taken"
    ((workers <= ${#jobs[@]})) || workers=${#jobs[@]}
    start_workers "$workers" "${jobs[@]}" 3>&1
    workers=1
    start_workers "$workers" alone 3>&1
}

print_slowest() {
    [[ $(wc -l <"$times") -gt 1 ]] || return 0
    echo "The slowest steps, of $((SECONDS / 60)) min $((SECONDS % 60)) s in all (${times#"$root/"} has every step):"
    echo '   wall      CPU'
    sort -rn "$times" | awk -F '\t' '
        NR <= 10 { printf "%5d s  %5d s  %s\n", $1, $2, $4 }
        { cpu += $2 }
        END { printf "%7s  %5d s  all steps\n", "", cpu }'
}

count_results() { grep -c "^$1 " "$shared/results" || true; }

# end_run prints the summary, and fails if a step has failed.
end_run() {
    local failed skipped
    failed=$(count_results failed)
    skipped=$(count_results skipped)
    [[ ! -e $shared/built || -x build/bin/adapter-java ]] || echo 'Java is left out, because it needs JDK 25 or later'
    print_slowest
    echo "$(count_results passed) passed, $failed failed$([[ $skipped -eq 0 ]] || echo ", $skipped skipped")"
    [[ $failed -eq 0 ]] || die "failed: $(sed -n 's/^failed \(.*\)/\1;/p' "$shared/results" | paste -sd ' ')"
}

# run_steps runs each chosen step once.
run_steps() {
    begin_run
    run_jobs < <(steps print_name)
    end_run
}
