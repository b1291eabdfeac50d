# Publishes a tagged commit: the archives and their checksums as a release, and the lessons on GitHub Pages.
# This workflow has not run on GitHub yet. CONTRIBUTING.md lists the settings that it needs.
name: release

on:
  push:
    tags: ['v*']

permissions: {}

jobs:
  build:
    runs-on: ubuntu-latest
    # Debian 12, because the native program needs a glibc as recent as the one that it was built with.
    container: buildpack-deps:bookworm
    timeout-minutes: 60
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v6
        with:
          global-json-file: global.json
      - run: scripts/publish build "$GITHUB_REF_NAME"
        env:
          BLOCKCHAIN_STRICT_AUDIT: 1
      - uses: actions/upload-artifact@v7
        with:
          name: archives
          path: artifacts/release
          if-no-files-found: error
      - uses: actions/upload-pages-artifact@v5
        with:
          path: artifacts/lessons

  archives:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: archives
          path: artifacts/release
      - run: scripts/publish upload "$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}

  lessons:
    needs: archives
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/deploy-pages@v5
