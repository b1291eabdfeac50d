# shellcheck shell=bash
# The demo starts a Windows bank and three clients, and its ledgers pass an audit afterward.

run windows demo --port 0 --data data
expect '^verified: .* balances sum to 30\.00'

# Either client can win the race. Carol can afford only the transfer that directly follows Bob's.
race=$(output | awk '/^  \(/ { printf "%s %s, ", $5, $NF }')
case $race in
'5.00 SUCCESS, 12.00 SUCCESS, 11.00 INSUFFICIENT_FUNDS, ') ;;
'12.00 INSUFFICIENT_FUNDS, 5.00 SUCCESS, 11.00 SUCCESS, ') ;;
'12.00 INSUFFICIENT_FUNDS, 11.00 INSUFFICIENT_FUNDS, 5.00 SUCCESS, ') ;;
*) reject "printed outcomes that no order of the race explains: $race" ;;
esac

run windows verify data
expect 'bank: good: .* 3 transfers, 3 accounts with 30\.00 in all' '^All 4 (agree|are equal)'
