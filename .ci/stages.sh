# shellcheck shell=sh
# Sourced by .ci/run and .ci/release: runs their stages. A stage's test results stay in artifacts/ci/SCRIPT/STAGE until
# it runs again.
# shellcheck source=scripts/common.sh
. "$(dirname -- "$0")/../scripts/common.sh"

reports="$root/artifacts/ci/${0##*/}"

# Prints the time, and the seconds that all processors have been busy and idle.
clocks() {
    printf '%s ' "$(date +%s)"
    awk -v hz="$(getconf CLK_TCK)" '$1 == "cpu" { printf "%d %d", ($2 + $3 + $4) / hz, ($5 + $6) / hz }' \
        /proc/stat 2>/dev/null || echo 0 0
}

command_of() {
    echo "$stages" | awk -v name="$1" '$1 == name { $1 = ""; print }'
}

prepare() {
    export CI=true BLOCKCHAIN_STRICT_AUDIT=1 BLOCKCHAIN_ANALYZERS=0
    cd "$root" || exit
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    trap 'exit 130' INT
    trap 'exit 143' TERM HUP

    # Quick tests also consult the independent verifier if Python is installed, and they run only once.
    echo 'python3 python3-minimal' | install_tools

    # Tests start Python hundreds of times, and a version manager's shim can add 0.2 s to each start.
    if [ -x /usr/bin/python3 ]; then
        mkdir "$work/bin"
        ln -s /usr/bin/python3 "$work/bin"
        PATH="$work/bin:$PATH"
    fi
}

run_stage() {
    echo "== $1"
    rm -rf "${reports:?}/$1" artifacts/test-results
    mkdir -p "$reports/$1"
    began=$(clocks)
    words=$(command_of "$1")
    if ! $words </dev/null; then
        failed="$failed $1"
        echo "== $1 failed"
    fi
    echo "$1 $began $(clocks)" >>"$work/clocks"
    for file in artifacts/test-results/*/*.trx; do
        [ -f "$file" ] || continue
        cp "$file" "$reports/$1/$(basename "${file%/*}")-${file##*/}"
        cat "$file" >>"$work/all.trx"
    done
}

summarize() {
    if [ -f "$work/all.trx" ]; then
        echo "== seconds of the slowest test classes"
        .ci/slowest-classes "$work/all.trx"
    fi
    echo "== seconds per stage"
    awk 'BEGIN { row = "%-15s %6s %6s %6s\n"; printf row, "stage", "wall", "CPU", "idle" }
        { for (i = 2; i <= 4; i++) { took[i] = $(i + 3) - $i; sum[i] += took[i] } }
        { printf row, $1, took[2], took[3], took[4] }
        END { printf row, "total", sum[2], sum[3], sum[4] }' "$work/clocks"

    # A log is often cut to its end, so the failed tests are repeated there.
    [ ! -f "$work/all.trx" ] || .ci/list-failures "$work/all.trx" | sed 40q
}

# run_stages ARGUMENT...: reads lines of "STAGE COMMAND...", and runs the named stages, or all. It continues after a
# failure.
run_stages() {
    stages=$(cat) failed=''
    names=$(echo "$stages" | awk '{ printf " %s", $1 }')
    case " $* " in
        ' --list ') echo "$stages" && return ;;
        *' -h '* | *' --help '*)
            sed -n '2,/^set/{/^set/d;s/^# \{0,1\}//;p;}' "$0"
            printf '\n%s\n' "$stages"
            return
            ;;
    esac
    # shellcheck disable=SC2086 # one argument per stage
    [ $# != 0 ] || set -- $names
    for stage; do
        [ -n "$(command_of "$stage")" ] || fail "there is no stage '$stage'. Choose from:$names"
    done
    prepare
    for stage; do run_stage "$stage"; done
    summarize
    [ -z "$failed" ] || fail "failed stages:$failed"
}
