# shellcheck shell=bash
# The demo starts a Windows bank and three clients, and its ledgers pass an audit afterward.

run windows demo --port 0 --data data
expect '^verified: .* balances sum to 30\.00' 'block [0-9]+ rehashed'

race=$(output | awk '/^  \(/ { printf "%s %s, ", $5, $NF }')
[[ $race == '11.00 INSUFFICIENT_FUNDS, 5.00 SUCCESS, 12.00 SUCCESS, ' ]] || reject "printed other outcomes: $race"

run windows verify data
expect 'bank: good: .* 3 transfers, 3 accounts with 30\.00 in all' '^All 4 (agree|are equal)'
