// The screen of a tab whose client cannot run.
import { h } from "../dom.js";
import { backupSection } from "../member/backup.js";
import { action, actions, hint, note, page } from "../member/parts.js";

const RETRY = "A payment that you have confirmed may still go through. Enter it again only if it is neither pending "
    + "nor in your history once your account is up to date.";

/** @type {Record<string, [title: string, text: string, button: string]>} */
const REASONS = {
    elsewhere: ["Open in another tab", "Your account runs in one tab at a time.", "Use it here"],
    unavailable: ["This browser cannot store your key", "No account was opened. Allow cookies and site data for this "
        + "address, or use another browser.", "Try again"],
    full: ["This browser's storage is full", `Free some space, but keep this site's data. ${RETRY}`, "Try again"],
    lost: ["This browser's storage was cleared or has failed", "Your key may now exist only in this tab. Back it up "
        + `before you leave, and restore it if your account is gone. ${RETRY}`, "Start again"],
    download: ["The download did not finish", "Try again in a moment.", "Try again"],
    failed: ["The client could not run", "This page needs a current browser with WebAssembly, and free memory. Close "
        + `other tabs and apps. An iPhone or iPad needs iOS 18.4 or later, with Lockdown Mode off. ${RETRY}`,
    "Try again"],
};

/** @param {import("./worker.js").Halt} halt @param {(name: string) => void} onSaved
 * @param {() => Promise<void>} refreshScripts */
export function haltedScreen({ reason, detail, accounts = [] }, onSaved, refreshScripts) {
    const [title, text, button] = REASONS[reason];
    const isElsewhere = reason === "elsewhere";
    const cause = reason === "download" ? `${detail} ` : "";
    const backups = accounts.map(name => backupSection(name, result => {
        onSaved(name);
        result.replaceChildren(note("good", "Your key is backed up."));
    }));
    async function retry() {
        if (reason === "failed" || reason === "download") {
            await refreshScripts();
        }
        location.reload();
    }
    return h("main", {}, page(title, note(isElsewhere ? "plain" : "bad", cause + text), !isElsewhere && backups,
        actions(action(button, retry)), reason === "failed" && hint(detail)));
}
