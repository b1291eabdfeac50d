// Restoring an account from a recovery text or a backup file.
import { h } from "../dom.js";
import { post, upload } from "./api.js";
import { host } from "./host.js";
import { field, form, hint, input } from "./parts.js";
import { here } from "./words.js";

const MAX_BACKUP_BYTES = 8 << 20;

/** Without a navigation, which would redraw this screen. */
const openOnOverview = () => history.replaceState(null, "", "#/");

/** @param {string} [invitation] The general one, if the member has given it. */
function fromText(invitation) {
    const plain = { rows: 4, spellcheck: "false", autocomplete: "off", autocorrect: "off", translate: "no" };
    const text = h("textarea", { ...plain, required: true });
    const bank = !host.isTab && !invitation && h("textarea", plain);
    return form([
        field("Recovery text", text, `It starts with BANKKEY, and does not leave ${here()}.`),
        bank && field("Your group's address", bank, "Paste the general invitation from your treasurer."),
    ], "Use this text", () => {
        openOnOverview();
        return post("/page/restore-text", { text: text.value, invitation: bank ? bank.value : invitation });
    });
}

function fromFile() {
    const file = input({ type: "file", required: true, accept: ".zip" });
    return form([field("Backup file", file, "The ZIP file that you saved from your account page.")], "Restore",
        async () => {
            const chosen = /** @type {File} */ (file.files?.[0]);
            if (chosen.size > MAX_BACKUP_BYTES) {
                throw new Error("this file is too large to be a key backup.");
            }
            openOnOverview();
            await upload("/page/restore", chosen);
        });
}

/** @param {string} [invitation] */
export const restoreForms = invitation => [fromText(invitation), fromFile(),
    host.isTab && hint("If the bank has moved here from another web address, your key is still in the browser that you "
        + "used there. Ask your treasurer to serve the old page again, and copy your recovery text from it.")];
