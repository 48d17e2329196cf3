name: test
on: [push, pull_request]
permissions:
  contents: read
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        command: # together, the jobs of ci/test have the steps of ci/test --all
          - ci/test lint
          - ci/test go
          - ci/test cluster
          - ci/test bindings
          - ci/test systems
          - ci/test corpus
          - ci/conform && ci/test
          - ci/conform --all --all-rounds
    runs-on: ubuntu-24.04
    # The commands are tested on Debian 12. This image adds Git to it.
    container:
      image: buildpack-deps:bookworm-scm
      options: --init # tests wait for the end of processes that have lost their parent
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # ci/released takes the releases from the history
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27.x"
          check-latest: true
          cache: false # all jobs would share the cache of the first
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      - uses: mamba-org/setup-micromamba@v3 # for the tools that Debian lacks or has only in older versions
        with:
          init-shell: none
      # Each run saves a new cache, because GitHub never updates one. ~/.cache has the builds of Go and Bazel.
      - uses: actions/cache@v5
        with:
          path: |
            ~/.cache
            ~/go/pkg/mod
            build/tools
          key: ${{ matrix.command }} ${{ hashFiles('**/go.sum') }} ${{ github.sha }}
          restore-keys: ${{ matrix.command }} ${{ hashFiles('**/go.sum') }}
      # As root, they install the packages that they need.
      - run: ${{ matrix.command }}
