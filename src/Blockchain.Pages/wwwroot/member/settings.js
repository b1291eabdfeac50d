// The key, the display name, and leaving.
import { h, show } from "../dom.js";
import { closeAccount } from "./api.js";
import { backup, evidenceButton } from "./backup.js";
import { deviceSection } from "./device.js";
import { replaceKeyButton } from "./newkey.js";
import { preview } from "./order.js";
import { nextVisit } from "./outlook.js";
import { action, actions, facts, field, form, hint, input, note, page, section } from "./parts.js";
import { review } from "./review.js";
import { browserRisks } from "./risks.js";
import { quitButton } from "./stopped.js";
import { bankOf, runner } from "./words.js";

/** @param {import("./types.js").Open} open @returns {import("./types.js").Screen} */
export function settingsScreen(open) {
    const name = input({ value: open.account.owner.displayName });
    const waits = h("div");

    async function rename() {
        const body = { text: name.value.trim() };
        await preview("/display-name", body);
        await review(open, { route: "/display-name", body, title: "name", facts: [["Display name", body.text || "None"]] });
    }

    return {
        element: page("Settings", browserRisks(),
            section("Key backup", backup(open)), deviceSection(),
            section("A new key", hint("Replace your key if someone else may have it: for example, if you lost a backup "
                + "or an old device, or someone set up this account for you."), replaceKeyButton(open)),
            section("Your name", form([
                field("Display name", name, `Other members see it beside your account name, ${open.account.owner.name}.`),
            ], "Review", rename)),
            section("Your group", facts([["Bank", bankOf(open.account)], ["Ledger ID", open.account.ledger]]),
                hint("Your copy of the ledger holds no secrets. An auditor can compare it with the bank's."),
                evidenceButton({ name: open.name, isOpen: true })),
            section("Leave", hint(`You receive money even while ${runner()} is closed.`), waits,
                actions(quitButton(), action("Use another account", closeAccount)))),
        update: now => show(waits, now.account.pendingCount > 0
            && note("plain", `You have pending payments. ${nextVisit()}`)),
    };
}
