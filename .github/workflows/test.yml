# Runs the quick tier of the tests, which needs only the .NET SDK.
# This workflow has not run yet, and the tests have never run on Windows or macOS.
name: test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

env:
  BLOCKCHAIN_STRICT_AUDIT: 1

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          global-json-file: global.json
      - run: scripts/test
        env:
          # With CI=true, an unexpected skip fails the run. macOS skips the tests that need Linux.
          CI: ${{ runner.os == 'Linux' }}

  # The README's commands for Windows.
  windows:
    runs-on: windows-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          global-json-file: global.json
      - run: dotnet run --project src/Blockchain.Cli -- demo
      - run: dotnet test
      - run: dotnet publish src/Blockchain.Browser
