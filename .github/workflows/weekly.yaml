# Runs all checks that are too slow for each commit. Each run has another seed, so the variants take turns.
name: weekly
on:
  schedule:
    - cron: "17 2 * * 6"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  check:
    strategy:
      fail-fast: false
      matrix:
        command:
          - ci/prove packages
          - ci/prove cluster file
          - ci/prove windows
          - ci/prove go corpus
          - ci/prove python native
          - ci/prove bazel alone
          - ci/strength --all python cpp java model
          - ci/strength --all alone
          - ci/soak --all cluster file windows
          - ci/soak --all corpus go native python
          - ci/soak --all alone
    runs-on: ubuntu-24.04
    container:
      image: buildpack-deps:bookworm-scm # as in test.yaml
      # The bare Debian and the faults of a cluster need namespaces. Several tests keep their files in /dev/shm.
      options: --init --privileged --shm-size=4g
    env:
      EVENTBROKER_SEED: ${{ github.run_number }}
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # the checks take the releases from the history
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27.x"
          check-latest: true
          cache: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: ${{ matrix.command }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ strategy.job-index }}
          path: |
            build/logs
            build/failed-histories
