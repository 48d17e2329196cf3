#!/usr/bin/env bash
# Builds and tests the C++ binding with its planted faults, in the root of the checkout.
#
#   cpp.sh build        builds the adapter and bindings/cpp/tests/stub_test.cpp
#   cpp.sh test NAME    runs one test of that program
source ci/lib/kit.sh
source ci/lib/native.sh

case $1 in
build)
    native_adapters adapter-cpp
    cpp_build stub_test
    ;;
test)
    # GoogleTest also succeeds if no test has this name.
    "$build/test-cpp/tests/stub_test" --gtest_filter="$2" --gtest_color=no | grep -F '[  PASSED  ] 1 test.'
    ;;
*) exit 2 ;;
esac
