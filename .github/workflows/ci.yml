# Untried: this workflow has never run, because Settle is not yet hosted.
name: CI
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-go@v6
        with:
          go-version: 1.26.x # go.mod would give 1.26.0, without later fixes
          check-latest: true # not the runner's cached patch
      - run: .ci/run
      - run: make vulnerabilities
