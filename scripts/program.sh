# shellcheck shell=sh
# Sourced by scripts/blockchain: keeps the program's two builds up to date. artifacts/plain is quick to build, and
# artifacts/program is precompiled with ReadyToRun, so it is quick to start.
#
# A running program loads assemblies on demand, so its folder must not change. Each build therefore gets a new folder in
# artifacts/builds, and those two names are links. In such a folder, the file 'name' is written when the build begins,
# and 'pids' lists the processes that were started from it.
# shellcheck source=scripts/common.sh
. "$(dirname -- "$0")/common.sh"

plain="$root/artifacts/plain"
builds="$root/artifacts/builds"

# is_current LINK: whether that build began after the last change to a source.
is_current() {
    [ -f "$1/blockchain.dll" ] && [ -f "$1/name" ] &&
        [ -z "$(find "$root/src" "$root"/Directory.*.props "$root/global.json" \
            \( -name bin -o -name obj -o -name Blockchain.Browser \) -prune -o \
            -type f \( -path '*/wwwroot/*' -o -name '*.cs*' -o -name '*.props' -o -name '*.targets' \
            -o -name '*.json' -o -name '*.txt' \) \
            -newer "$1/name" -print)" ]
}

# The analyzers are left to scripts/test --all, for speed.
build_plain() {
    build "$root/src/Blockchain.Cli" -p:RunAnalyzers=false
    # The other subfolders hold builds for single platforms.
    (cd "$root/src/Blockchain.Cli/bin/Release/net11.0" && cp -R ./*.* runtimes "$1")
}

# Falls back to a plain build where the ReadyToRun compiler cannot be restored or run.
precompile() {
    if is_current "$plain"; then
        tell "precompiling for faster commands, which takes a minute or so"
    else
        tell "building and precompiling, which can take three minutes"
    fi
    compile "$root/artifacts/precompile.log" publish "$root/src/Blockchain.Cli" -o "$1" \
        -p:Precompile=true -p:RunAnalyzers=false && return
    build_plain "$1"
    tell "precompilation failed, so commands start more slowly. See artifacts/precompile.log."
}

is_running() {
    [ -f "$1/pids" ] || return 1
    while read -r pid; do
        if [ -d "/proc/$pid" ] || kill -0 "$pid" 2>/dev/null; then return 0; fi
    done <"$1/pids"
    return 1
}

delete_unused_builds() {
    for folder in "$builds"/*; do
        grep -qsxF "${folder##*/}" "$plain/name" "$precompiled/name" || is_running "$folder" || rm -rf "$folder"
    done
}

# update LINK FUNCTION: has the function fill a new folder, unless another terminal has made a build that will do.
update() {
    need_sdk
    lock_build
    if ! is_current "$1" && ! is_current "$precompiled"; then
        name="$(date +%Y%m%d-%H%M%S)-$$"
        mkdir -p "$builds/$name"
        echo "$name" >"$builds/$name/name"
        "$2" "$builds/$name"
        rm -rf "$1"
        ln -s "builds/$name" "$1"
        delete_unused_builds
    fi
    unlock_build
}

# need_program plain|precompiled: sets $program to the folder of a current build. A precompiled one serves as either.
need_program() {
    link=$precompiled
    if is_current "$precompiled"; then
        :
    elif [ "$1" = precompiled ]; then
        update "$precompiled" precompile
    else
        is_current "$plain" || update "$plain" build_plain
        is_current "$precompiled" || link=$plain
    fi
    read -r name <"$link/name"
    program="$builds/$name"
    # The checkout may be read-only for this user.
    { echo $$ >>"$program/pids"; } 2>/dev/null || true
}
