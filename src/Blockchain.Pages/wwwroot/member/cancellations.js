// The transfers that the member has canceled in this browser. The client keeps no record of them, so only this tells a
// cancellation from a loss.
import { Failure, get, remove } from "./api.js";
import { storeIfRoom } from "./storage.js";

const SLOT = "canceled-transfers";
const MAX_KEPT = 200;
const TOO_LATE = 409;

/** @returns {string[]} */
const read = () => JSON.parse(localStorage.getItem(SLOT) ?? "[]");

/** @param {string[]} ids */
const write = ids => storeIfRoom(SLOT, JSON.stringify(ids.slice(-MAX_KEPT)));

/** @param {string | undefined} id */
export const wasCanceled = id => id !== undefined && read().includes(id);

/** Notes the wish first, because the reply may be lost.
 * @param {string} id @param {string} [route] @returns {Promise<import("./types.js").Payment>} */
export async function cancel(id, route = "/transfers") {
    write([...read(), id]);
    try {
        return await remove(`${route}/${id}`);
    } catch (error) {
        if (error instanceof Failure && error.status === TOO_LATE) {
            write(read().filter(each => each !== id));
        }
        throw error;
    }
}

/** The state lists only the first held transfers, and canceling one can take its atomic batch along. */
export async function cancelAllHeld() {
    for (;;) {
        /** @type {import("./types.js").State} */
        const { running } = await get("/page/state");
        const id = running?.account?.held.find(each => each.entry.canCancel)?.entry.id;
        if (!id) {
            return;
        }
        await cancel(id);
    }
}
