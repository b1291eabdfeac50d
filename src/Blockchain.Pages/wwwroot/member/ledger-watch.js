// Keeps a screen as new as the ledger.

/** @typedef {import("./types.js").Open} Open */

/** Makes a function that reads, and draws only what has changed. Drawing drops the focus and any error that shows.
 * @template T @param {() => Promise<T>} read @param {(data: T) => void} draw */
export function loader(read, draw) {
    let [drawn, begun, newest] = ["", 0, 0];
    return async () => {
        const own = ++begun;
        const data = await read();
        const text = JSON.stringify(data);
        newest = Math.max(newest, own);
        if (own === newest && text !== drawn) {
            drawn = text;
            draw(data);
        }
        return data;
    };
}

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
