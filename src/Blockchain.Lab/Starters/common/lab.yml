# Runs the lab on every push. Set these in the repository's or organization's Actions settings:
#   variable BLOCKCHAIN_REPOSITORY  the repository that hosts Blockchain, as OWNER/NAME
#   secret   BLOCKCHAIN_TOKEN       a token that can read it, if it is private
# On GitHub Free, a private repository cannot read its organization's variables or secrets: set them in the repository.
name: lab
on: [push]
permissions:
  contents: read
defaults:
  run:
    shell: bash # enables pipefail, so that tee does not hide a failure
jobs:
  lab:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - if: vars.BLOCKCHAIN_REPOSITORY == ''
        run: echo "::error::Set the BLOCKCHAIN_REPOSITORY variable to OWNER/NAME." && exit 1
      - uses: actions/checkout@v5
      - uses: actions/checkout@v5
        with:
          repository: ${{ vars.BLOCKCHAIN_REPOSITORY }}
          token: ${{ secrets.BLOCKCHAIN_TOKEN || github.token }}
          persist-credentials: false
          path: .blockchain
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 11.0.x
      - uses: actions/setup-node@v6
        if: hashFiles('node.js') != ''
        with:
          node-version: 26
      - name: Check the node
        run: |
          BUILD
          .blockchain/scripts/blockchain lab --node "RUN" --level all \
            --junit lab.xml --html failure.html --trace failure.jsonl | tee lab.txt
      - name: Show the results
        if: always() && hashFiles('lab.txt') != ''
        run: sed 's/^/    /' lab.txt >> "$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v6
        if: always()
        with:
          name: lab-results
          path: |
            lab.*
            failure.*
