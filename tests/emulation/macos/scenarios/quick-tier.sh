# shellcheck shell=bash
# The tests that scripts/test runs by default. They start from their assemblies, which needs no NuGet packages.

readonly tier_seconds=1800 # against a hang
results="${root:?}/artifacts/test-results/macos"
rm -rf "$results"
mkdir -p "$results"

# The same settings as in scripts/test, for processes that live for a minute or less.
export DOTNET_TieredPGO=0 DOTNET_TC_CallCountThreshold=0x800 DOTNET_TC_CallCountingDelayMs=0

# run_tests PROJECT FILTER: keeps the results even if a test fails, and records a failure in $status.
run_tests() {
    local name=${1##*/}
    launch "$name" "$tier_seconds" on-mac dotnet test "${mac_checkout:?}/$1/bin/Release/net11.0/$name.dll" \
        --filter "$2" --results-directory "$mac_checkout/artifacts" --logger "trx;LogFileName=$name.trx"
    wait $! || status=1
    cp "$mac_checkout/artifacts/$name.trx" "$results"
    grep -q '<Counters[^>]* passed="[1-9]' "$results/$name.trx" || reject "passed no test"
}

status=0
mapfile -t projects < <(sed -n 's|\\\\|/|g; s|.*"\(tests/.*\)/[^/]*\.csproj".*|\1|p' "$root/tests/Quick.slnf")
[ ${#projects[@]} != 0 ] || fail "tests/Quick.slnf lists no project."
for project in "${projects[@]}"; do
    case $project in
    *IntegrationTests) run_tests "$project" Tier=Quick ;;
    *) run_tests "$project" 'Tier!=Slow' ;;
    esac
done

"$root/.ci/list-failures" "$results"/*.trx
[ "${CI:-}" != true ] || "$root/.ci/check-skips" "$results"/*.trx
[ "$status" = 0 ] || fail "the quick tier failed. The results are in $results."
