# Runs the quick tier of the tests, which needs only the .NET SDK.
# This workflow has not run yet, and the tests have never run on Windows or macOS.
name: test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      - run: scripts/test
        shell: bash
        env:
          # With CI=true, an unexpected skip fails the run. Windows and macOS skip the tests that need Linux.
          CI: ${{ runner.os == 'Linux' }}
          BLOCKCHAIN_STRICT_AUDIT: 1
