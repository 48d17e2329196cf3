# Tests on Windows and macOS, for which the commands of ci only compile or use Wine.
name: other systems
on: [push, pull_request]
permissions:
  contents: read
defaults:
  run:
    shell: bash
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        system: [macos-15, macos-15-intel, windows-2025]
        part: [go, corpus, native, python, java]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      - name: Tools of Homebrew
        if: runner.os == 'macOS'
        run: brew update && brew install cmake googletest ninja nlohmann-json
      - name: Tools of MSYS2
        if: runner.os == 'Windows'
        run: |
          C:/msys64/usr/bin/pacman -Syu --noconfirm || true # may end after it has upgraded MSYS2 itself
          C:/msys64/usr/bin/pacman -Syu --noconfirm --needed mingw-w64-ucrt-x86_64-{gcc,cmake,ninja,nlohmann-json,gtest}
          printf '%s\n' 'C:\msys64\ucrt64\bin' >>"$GITHUB_PATH"
          echo "BASH_ENV=$PWD/ci/lib/system/windows_path.sh" >>"$GITHUB_ENV" # each later step sources it
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27.x"
          check-latest: true
      - uses: actions/setup-python@v6
        with:
          python-version: "3.15"
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"

      - name: Go, with kills
        if: matrix.part == 'go'
        run: |
          go test -timeout 60m ./broker/...
          EVENTBROKER_ROUNDS=3 go test -timeout 60m -run 'Kills|Delayed|Replacements' ./ci/suites/crash

      - name: The corpus, in memory, in a file and on a cluster
        if: matrix.part == 'corpus'
        run: |
          mvn -B -q dependency:copy -Dartifact=com.google.code.gson:gson:2.15.0 -DoutputDirectory=build/tools
          ci/conform --all
          ci/conform --surface c-file,python-c-file,python-async-file,cpp-file,java-file 'event/file-*'
          ci/conform --surface cluster-r1

      - name: C and C++
        if: matrix.part == 'native'
        run: |
          go tool buildlib build/lib
          for source in cabi/test bindings/cpp; do
            cmake -S $source -B build/$source -G Ninja -DEVENTBROKER_LIBRARY_DIR="$PWD/build/lib"
            cmake --build build/$source
            ctest --test-dir build/$source --output-on-failure --no-tests=error
          done

      - name: Python
        if: matrix.part == 'python'
        run: |
          python bindings/python/tests/first_use.py ./bindings/python
          python -m pip install --constraint ci/lib/requirements.txt --editable ./bindings/python dramatiq gevent eventlet pytest pytest-xdist
          cd bindings/python
          EVENTBROKER_PURE=0 python -m pytest -n auto tests src

      - name: Java
        if: matrix.part == 'java'
        run: | # the runner's Maven may be too old
          mvn -B -q dependency:copy -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory=build/tools
          tar -xf build/tools/apache-maven-*.tar.gz -C build/tools
          build/tools/apache-maven-3.10.3/bin/mvn -B --file bindings/java -Dmaven.javadoc.skip verify
