# make test under the oldest and the newest Go, the lanes of .ci/run, and the files of a release.
name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  schedule:
    - cron: "17 3 * * 1" # weekly

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        go: ["1.27", stable]
    runs-on: ubuntu-latest
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-go@v6
        with:
          go-version: ${{ matrix.go }}
      - run: make run test

  lanes:
    strategy:
      fail-fast: false
      matrix:
        lane: [builds, race, long]
    runs-on: ubuntu-latest
    container:
      image: golang:1.27-bookworm
      options: --privileged --init --shm-size 2g # for mounts and network namespaces, detached nodes, and browsers
    timeout-minutes: 180 # the lane "long" takes over two hours at full depth on two processors
    env:
      FULL: ${{ (github.event_name == 'schedule' || github.ref_type == 'tag') && 'full' || '' }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - if: matrix.lane == 'builds'
        uses: actions/cache@v5
        with:
          path: /root/.cache/parley
          key: releases-${{ env.FULL }}-${{ hashFiles('cmd/internal/tests/releases/**') }}
          restore-keys: releases-
      - run: HOME=/root .ci/run $FULL ${{ matrix.lane }} # Firefox refuses the home of another user

  release:
    if: github.ref_type == 'tag'
    needs: [test, lanes]
    runs-on: ubuntu-latest
    timeout-minutes: 40
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27"
      - name: The tag is the number that the program prints
        run: |
          make build
          bin/parley version | grep -F "parley ${GITHUB_REF_NAME#v}+"
      - run: make dist site
      - name: Attach the archives, the page and the manual
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --verify-tag --title "Parley ${GITHUB_REF_NAME#v}" --notes ""
          gh release upload "$GITHUB_REF_NAME" dist/parley-* dist/SHA256SUMS dist/parley.html dist/manual.html --clobber
