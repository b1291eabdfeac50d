# shellcheck shell=bash
# An import on Windows derives each member's first key from a secret, and a member claims the account with it.

start_bank windows --data data
printf 'name,balance\nalice,12.50\n' >members.csv
run windows admin import members.csv --yes --data data
run linux client --claim "$(cat data/bank/invitations/alice.txt)" --yes --data linux -c balance
expect 'alice +12\.50'
