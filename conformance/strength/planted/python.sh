#!/usr/bin/env bash
# Builds and tests a copy of the Python binding that has the faults of python.yaml.
#
#   python.sh build        builds the accelerator and the byte code
#   python.sh test NAME    runs a test of bindings/python with the accelerator, and then without it
# shellcheck source=ci/lib/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/../../../ci/lib/lib.sh"

# run_test PURE NAME fails unless the test ran and passed. pytest itself succeeds if it skips a test.
run_test() {
    local output status=0
    output=$(EVENTBROKER_PURE=$1 PYTEST_DISABLE_PLUGIN_AUTOLOAD=1 \
        "$build/venv/bin/pytest" -q -x --tb=short -p no:cacheprovider "$2") || status=$?
    echo "$output"
    [[ $status -eq 0 && ${output##*$'\n'} == *passed* ]]
}

cd "$root/bindings/python"
case ${1-} in
    build)
        accel/build.sh src/eventbroker
        python3 -m compileall -q src "$root/conformance/adapters/python" # once, and not for each fault
        ;;
    test)
        run_test 0 "$2"
        run_test 1 "$2"
        ;;
    *) echo 'usage: python.sh build | test NAME' >&2 && exit 2 ;;
esac
