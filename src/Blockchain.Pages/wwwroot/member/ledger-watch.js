// Keeps a screen as new as the ledger.

/** @typedef {import("./types.js").Open} Open */

/** Makes a screen's `update`, which reloads whenever the client has verified more blocks.
 * @param {number} loaded How many blocks the screen reflects; 0 to load at once.
 * @param {(open: Open) => Promise<unknown>} reload */
export function onNewBlocks(loaded, reload) {
    let isBusy = false;
    return (/** @type {Open} */ open) => {
        if (open.verified !== loaded && !isBusy) {
            isBusy = true;

            // A failure shows in the banner, and the next update tries again.
            reload(open).then(() => loaded = open.verified, () => {}).finally(() => isBusy = false);
        }
    };
}
