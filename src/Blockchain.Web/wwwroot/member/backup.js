// Saving a backup of the key.
import { h, show } from "../dom.js";
import { download } from "../export.js";
import { address, post, send } from "./api.js";
import { host } from "./host.js";
import { failure, form, note } from "./parts.js";

/** @param {import("./types.js").Open} open @param {...unknown} more Beside the button. */
export function backup({ name, publicKey }, ...more) {
    const file = `${name}-key-backup.zip`;
    const saved = h("div", { role: "status" });
    const confirm = () => post(address("/page/backed-up", { publicKey })).then(
        () => show(saved, note("good", "Your key is backed up.")), error => show(saved, failure(error)));
    return form([
        h("p", {}, "Your key is what makes this account yours. With a backup, you can use it on another device."),
        host.isTab && note("warn", "A browser can clear its storage without asking, and your key with it. Safari does "
            + "so after seven days without a visit. Save a backup now, or ",
        h("a", { href: "#/guardians" }, "choose guardians"), "."),
        note("plain", "Anyone who has the file can spend your money. Keep it on a USB stick or in a password manager, "
            + "and then delete it from your downloads."),
        saved,
    ], "Save a backup", async () => {
        download(file, await send("/page/backup", { method: "POST" }));
        saved.replaceChildren(note("good", `Look for ${file} in your downloads. `,
            h("button", { type: "button", onclick: confirm }, "I have it in a safe place")));
    }, more);
}
