# shellcheck shell=bash
# Prepares the imitation of macOS for scripts/emulate. Scenarios get the commands 'mac', which is the program, and
# 'on-mac', which runs any command under the imitation. $mac_checkout is a built copy of the checkout.

set_up_macos() {
    install_tools <<'LIST' || exit 1
cc gcc libc6-dev
script bsdutils
setpriv util-linux
LIST
    local disk="${work:?}/mac" began=$SECONDS as_user=()
    mac_checkout="$disk/checkout"

    # As on macOS, the temporary folder is reached through the link /var, and its name ends with a slash.
    mkdir -p "$mac_checkout" "$disk/home" "$disk/private/var/folders/T"
    ln -s private/var "$disk/var"
    cc -Wall -Werror -shared -fPIC -o "$disk/kernel.so" "${suite:?}/macos/kernel.c" -ldl
    cc -Wall -Werror -o "$disk/check" "$suite/macos/check.c"
    copy_built_checkout
    copy_package_manifests "$disk/packages"

    # Root becomes 'nobody' by number, which needs no new account.
    if [ "$(id -u)" = 0 ]; then
        chmod a+x "$work"
        chown -hR 65534:65534 "$disk"
        as_user=(setpriv --reuid 65534 --regid 65534 --clear-groups)
    fi
    define_command on-mac "${as_user[@]}" env --chdir "$disk/home" \
        -u XDG_CACHE_HOME -u XDG_CONFIG_HOME -u XDG_DATA_HOME -u XDG_RUNTIME_DIR -u DOTNET_CLI_HOME \
        HOME="$disk/home" TMPDIR="$disk/var/folders/T/" LD_PRELOAD="$disk/kernel.so" BLOCKCHAIN_IMITATES_MACOS=1
    define_command mac on-mac dotnet "$mac_checkout/src/Blockchain.Cli/bin/Release/net11.0/blockchain.dll"

    on-mac "$disk/check" || fail "the imitation of macOS is not in effect."
    on-mac dotnet --version >/dev/null || fail "an ordinary user cannot run $(command -v dotnet)."
    echo "emulate: prepared the imitation of macOS ($((SECONDS - began)) s)"
}

# The tests read the checkout, which another user may be unable to reach. The caller builds, because the NuGet packages
# are in the caller's home. The subshell keeps the build lock from replacing this script's traps.
copy_built_checkout() (
    lock_build
    build "${root:?}/tests/Quick.slnf" -p:RunAnalyzers=false -p:QuickTier=true
    tar -C "$root" --exclude ./.git --exclude ./artifacts --exclude node_modules --exclude obj --exclude bin/Debug \
        -cf - . | tar -C "$mac_checkout" -xf -
    unlock_build
)

# copy_package_manifests FOLDER: NoticesTests reads the packages' licenses from the folder that the restore recorded.
copy_package_manifests() {
    local assets=src/Blockchain.Cli/obj/project.assets.json packages
    packages=$(sed -n '/"packageFolders"/{n;s/^ *"\(.*\)": {}.*/\1/p;}' "$root/$assets")
    mkdir -p "$1" "$mac_checkout/${assets%/*}"
    (cd "${packages:?}" && cp --parents -- */*/*.nuspec "$1")
    printf '{ "packageFolders": { "%s": {} } }\n' "$1" >"$mac_checkout/$assets"
}
