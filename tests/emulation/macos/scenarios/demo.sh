# shellcheck shell=bash
# The demo runs in the temporary folder, and then in a folder that is kept, whose ledgers pass an audit.

run mac demo --port 0
expect '^verified: .* balances sum to 30\.00' 'block [0-9]+ rehashed'

run mac demo --port 0 --data demo
run mac verify demo
expect 'bank: good: .* 3 transfers, 3 accounts with 30\.00 in all' '^All 4 (agree|are equal)'
