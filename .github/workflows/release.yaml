# Publishes a version when its tag is pushed. PyPI must know this workflow as a trusted
# publisher of eventbroker: https://docs.pypi.org/trusted-publishers/
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  macos:
    runs-on: macos-15
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27.x"
          check-latest: true
          cache: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.15"
      - run: brew update && brew install cmake # upgrades the runner's
      - run: ci/release --macos "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v7
        with:
          name: dist-macos
          path: build/dist-macos
  build:
    needs: macos
    runs-on: ubuntu-24.04
    container: buildpack-deps:bookworm-scm # as in test.yaml
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27.x" # go.mod names the first patch, which lacks the security fixes
          check-latest: true
          cache: false # a release takes no compiled code from other runs
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      - uses: mamba-org/setup-micromamba@v3 # for GCC, Python and CMake, and the headers of Windows' Python
        with:
          init-shell: none
      - uses: actions/download-artifact@v8
        with:
          name: dist-macos
          path: build/dist-macos
      - run: ci/release "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v7
        with:
          name: dist
          path: build/dist
  # One wheel serves Python with and without the GIL.
  wheel:
    needs: build
    strategy:
      matrix:
        python: ["3.15", "3.15t"]
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-python@v6
        with:
          python-version: ${{ matrix.python }}
      - uses: actions/download-artifact@v8
        with:
          name: dist
          path: build/dist
      - run: |
          python -m venv build/venv
          build/venv/bin/pip install --constraint ci/lib/requirements.txt dramatiq pytest pyinstaller
          bindings/python/tests/installed.sh build/venv build/dist/eventbroker-*linux*_x86_64.whl
  wheel-elsewhere:
    needs: build
    strategy:
      matrix:
        system: [macos-15, macos-15-intel, windows-2025]
    runs-on: ${{ matrix.system }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-python@v6
        with:
          python-version: "3.15"
      - uses: actions/download-artifact@v8
        with:
          name: dist
          path: build/dist
      - run: python bindings/python/tests/first_use.py --no-index --only-binary eventbroker --find-links build/dist eventbroker
  github:
    needs: [wheel, wheel-elsewhere]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: dist
      - run: gh release create "$GITHUB_REF_NAME" ./* --repo "$GITHUB_REPOSITORY" --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
  pypi:
    needs: [wheel, wheel-elsewhere]
    runs-on: ubuntu-24.04
    environment: pypi
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: dist
      - run: mkdir python && mv eventbroker-*.whl eventbroker-*.tar.gz python
      - uses: pypa/gh-action-pypi-publish@release/v1
        with:
          packages-dir: python
