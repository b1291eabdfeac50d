# Sourced by the scripts beside it: finds the checkout, checks for the SDK, builds.
root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
precompiled="$root/artifacts/program"
cli="$precompiled/blockchain.dll"
native="$root/artifacts/native/blockchain"
browser="$root/artifacts/browser"
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 DOTNET_SKIP_FIRST_TIME_EXPERIENCE=1

tell() {
    echo "${0##*/}: $*" >&2
}

fail() {
    tell "$@"
    exit 1
}

need_sdk() {
    command -v dotnet >/dev/null 2>&1 ||
        fail "the .NET 11 SDK is missing: there is no 'dotnet' on the PATH. Get it from https://dotnet.microsoft.com/download/dotnet/11.0"
    dotnet --list-sdks 2>/dev/null | grep -q '^11\.' ||
        fail "the .NET 11 SDK is missing: 'dotnet --list-sdks' shows no version 11. Get it from https://dotnet.microsoft.com/download/dotnet/11.0"
}

# One build at a time in this checkout: two terminals may start at once. A lock whose holder is gone is taken over.
lock_build() {
    if ! mkdir -p "$root/artifacts" || [ ! -w "$root/artifacts" ]; then
        fail "$root/artifacts is not writable. If a script ran with sudo, run: sudo chown -R $(id -u) \"$root\""
    fi
    lock="$root/artifacts/build.lock"
    waited=0
    until (set -C && echo $$ >"$lock") 2>/dev/null; do
        holder=$(cat "$lock" 2>/dev/null || true)
        if [ -n "$holder" ] && ! kill -0 "$holder" 2>/dev/null; then
            # Only one of those who wait can move it, so nobody removes the lock of another.
            mv "$lock" "$lock.$$" 2>/dev/null && rm -f "$lock.$$"
            continue
        fi
        [ "$waited" != 0 ] || tell "waiting for another build in this checkout"
        waited=$((waited + 1))
        [ "$waited" -le 600 ] || fail "another build has held $lock for ten minutes. Remove the file if no build runs."
        sleep 1
    done
    trap 'rm -f "$lock"' EXIT
    trap 'exit 130' INT
    trap 'exit 143' TERM
}

unlock_build() {
    rm -f "$lock"
    trap - EXIT INT TERM
}

# show_advisories LOG: repeats NuGet's warnings about vulnerable packages, which a quiet build would hide.
show_advisories() {
    sed -n "s/.*warning \(NU190[1-4]: [^[]*\).*/${0##*/}: warning \1/p" "$1" | sed 's/ *$//' | sort -u >&2
}

# compile LOG VERB ARGUMENT...: runs 'dotnet VERB' with its output in LOG. The compiler runs too briefly to gain from
# profile-guided optimization or background collection, and its many short-lived objects need a large first generation.
compile() {
    log=$1
    shift
    DOTNET_TieredPGO=0 DOTNET_GCgen0size=0x4000000 DOTNET_gcConcurrent=0 DOTNET_GCDynamicAdaptationMode=0 \
        dotnet "$@" -c Release -v quiet --nologo >"$log" 2>&1 </dev/null && show_advisories "$log"
}

# build PROJECT [OPTION...]: prints the compiler's output only if the build fails.
build() {
    tell "building, which takes a minute or two the first time"
    compile "$root/artifacts/build.log" build "$@" && return
    cat "$log" >&2
    fail "the build failed; what the compiler said stands above."
}

# publish PROJECT FOLDER [OPTION...]: publishes quietly, and prints the compiler's output only if it fails.
publish() {
    project=$1 output=$2
    shift 2
    compile "$root/artifacts/publish.log" publish "$project" -o "$output" "$@" && return
    cat "$log" >&2
    fail "publishing ${project##*/} failed. See the output above."
}

# checksums PATH...: identifies the content of these sources and of the settings that every build shares.
checksums() {
    (cd "$root" && find "$@" Directory.*.props global.json LICENSE \( -name bin -o -name obj \) -prune \
        -o -type f -exec cksum {} + | sort)
}

# Builds the browser client's static site in $browser if its sources have changed, and points the program to it.
need_browser() {
    export BLOCKCHAIN_BROWSER_FILES="$browser"
    browser_sources=$(checksums src/Blockchain.Browser src/Blockchain.Client src/Blockchain.Bookkeeping \
        src/Blockchain.Infrastructure src/Blockchain.Core src/Blockchain.Payments src/Blockchain.Pages/wwwroot \
        src/Directory.Build.props src/Directory.Build.targets scripts/common.sh scripts/Bundler.cs \
        src/Blockchain.Cli/Notices.targets src/Blockchain.Cli/THIRD-PARTY-NOTICES.txt)
    ! is_browser_built || return 0
    need_sdk
    lock_build
    if ! is_browser_built; then
        tell "building the browser client, which takes a minute or two"
        compile "$root/artifacts/publish.log" publish "$root/src/Blockchain.Browser" -p:RunAnalyzers=false || {
            cat "$log" >&2
            fail "building the browser client failed. See the output above."
        }
        printf '%s\n' "$browser_sources" >"$browser.built"
    fi
    unlock_build
}

is_browser_built() {
    [ -f "$browser/index.html" ] && [ "$browser_sources" = "$(cat "$browser.built" 2>/dev/null)" ]
}

# Builds the native program, unless the sources, scripts and manual are the same as when this function last did.
need_native() {
    stamp="$root/artifacts/native.built"
    sources=$(checksums src scripts docs README.md CHANGELOG.md UPGRADING.md)
    if [ -x "$native" ] && [ "$sources" = "$(cat "$stamp" 2>/dev/null)" ]; then
        return
    fi
    "$root/scripts/release" >/dev/null
    printf '%s\n' "$sources" >"$stamp"
}

# Reads lines of "PROGRAM DEBIAN_PACKAGE..." and installs the packages of the programs that are missing. Installing
# requires root and apt-get; otherwise this names the packages and returns 1.
install_tools() {
    missing=''
    while read -r program package; do
        command -v "$program" >/dev/null 2>&1 || missing="$missing $package"
    done
    [ -n "$missing" ] || return 0
    if command -v apt-get >/dev/null 2>&1 && [ "$(id -u)" = 0 ]; then
        # shellcheck disable=SC2086 # one argument per package
        set -- env DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends $missing
        if apt_log=$({ "$@" || { apt-get update && "$@"; }; } 2>&1 </dev/null); then
            echo "${0##*/}: installed$missing"
            return 0
        fi
        printf '%s\n' "$apt_log" | tail -n 5 >&2
    fi
    echo "${0##*/}: missing tools. On Debian, run as root: apt-get install$missing" >&2
    return 1
}
