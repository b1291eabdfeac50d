# shellcheck shell=bash
# Windows has its own names for time zones, but a statement takes IANA names as on other systems.

# The last block of this ledger is dated 2026-12-25 09:51 UTC. In winter, Berlin is one hour ahead.
cp "${root:?}/tests/fixtures/releases/0.4.0/export.jsonl" .
run windows statement alice export.jsonl --to 2026 --tz Europe/Berlin \
    --bank-key VCOh6hEHtc930V7zA_xXfHHdcxu40nmkMmT8a0i566k
expect 'dates in Europe/Berlin' 'latest bank time 2026-12-25 10:51 Europe/Berlin' 'closing balance +62\.10'
