# Tests on systems that other tests only compile for.
name: other systems
on: [push, pull_request]
permissions:
  contents: read
jobs:
  go:
    strategy:
      matrix:
        system: [macos-15, windows-2025]
    runs-on: ${{ matrix.system }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-go@v6
        with:
          go-version: "1.26.x"
          check-latest: true
      - run: go test ./broker/event/... ./broker/message ./broker/pubsub ./broker/assign
  macos-bindings:
    runs-on: macos-15
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-go@v6
        with:
          go-version: "1.26.x"
          check-latest: true
      - run: cabi/build.sh build/lib
      - name: C tests
        run: |
          cmake -S cabi/test -B build/test-c -DEVENTBROKER_LIBRARY_DIR="$PWD/build/lib" -DCMAKE_BUILD_RPATH="$PWD/build/lib"
          cmake --build build/test-c --parallel
          ctest --test-dir build/test-c --output-on-failure --exclude-regex panic # needs another library
      - name: A C++ program
        run: |
          cmake -S bindings/cpp/tests/consumer/cpp -B build/app -DSOURCE="$PWD/bindings/cpp"
          cmake --build build/app
          build/app/consumer
      - name: Python
        run: |
          python3 -m venv venv
          venv/bin/pip install ./bindings/python
          venv/bin/eventbroker --version
          cd venv && bin/python -c 'import eventbroker; assert eventbroker.accelerated and eventbroker.EventBroker(1).create("t", 1)'
