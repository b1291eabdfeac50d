// Adding a device. Its link is `SITE/#/device/RECOVERY-TEXT`, so it travels only in fragments and request bodies.
import { h } from "../dom.js";
import { Failure, post, send } from "./api.js";
import { textBox } from "./backup.js";
import { host } from "./host.js";
import { action, actions, facts, failure, form, hint, note, page, replace, section } from "./parts.js";
import { browserRisks } from "./risks.js";
import { verbatim } from "./words.js";

/** Where a tab keeps the link that opened it, until the member has decided. */
const SLOT = "device-link";
const NO_SITE = "Your bank has no public page, so a phone cannot use your account. On another computer, open the "
    + "program, and paste your recovery text and the group's general invitation on its first screen.";

/** @param {string} path @param {RequestInit} [options] */
const read = async (path, options) => (await send(path, options)).text();

export function deviceSection() {
    const result = h("div", { class: "stack" });

    async function showCode() {
        const site = host.isTab ? location.origin : await read("/page/request/site");
        if (!site) {
            return result.replaceChildren(h("div", { role: "alert" }, note("plain", NO_SITE)));
        }
        const [text, other] = (await read("/page/export?kind=text")).split("\n");
        if (other) {
            throw new Error("your key is being replaced. Try again when that has finished.");
        }
        const url = `${site}/#/device/${text}`;
        const image = encodeURIComponent(await read("/page/request/qr", { method: "POST", body: url }));
        result.replaceChildren(
            h("img", { class: "qr", src: `data:image/svg+xml,${image}`, alt: "QR code of the link" }),
            hint("Scan it with your other device, and open it in your usual browser there. It works until you replace "
                + "your key."), ...textBox(url, "Device link"),
            actions(h("button", { type: "button", onclick: () => result.replaceChildren() }, "Hide the code")));
        result.scrollIntoView({ block: "start" });
    }

    return section("Add a device",
        note("warn", "Whoever sees the code or its link can spend your money. Show it only to your own device, and "
            + "never send it to anyone."), action("Show the code", showCode), result);
}

/** @param {string} text @param {string} name @param {string[]} accounts Those in this browser.
 * @param {HTMLElement} cancel */
function offer(text, name, accounts, cancel) {
    const others = accounts.filter(each => each.toLowerCase() !== name.toLowerCase());
    const isHere = others.length < accounts.length;
    return page(isHere ? "This account is already here" : "Add this account here?",
        h("div", { class: "card" }, facts([["Account", verbatim(name)]])),
        !isHere && [note("warn", "Continue only if this is your account, and you have just shown its code yourself. If "
            + "someone sent you the link, it is their account, and they can take any money that you put in."),
        others.length > 0 && h("p", {}, "This browser also keeps ", verbatim(others.join(", ")),
            ". To switch, choose \"Use another account\" under Settings."), browserRisks()],
        form([hint("Your browser's history may list the link, which holds the key. Delete it there.")],
            isHere ? "Open it" : "Add my account", () => {
                sessionStorage.removeItem(SLOT);
                return post("/page/restore-text", { text });
            }, cancel));
}

/** Asks before it restores, because anyone can send a link to their own account.
 * @param {string[]} accounts Those in this browser. @returns {HTMLElement | null} Null if no link is waiting. */
export function deviceScreen(accounts) {
    const text = sessionStorage.getItem(SLOT);
    if (text === null) {
        return null;
    }
    const element = h("div", {}, page("Checking the link…"));
    const cancel = h("button", {
        type: "button",
        onclick() {
            sessionStorage.removeItem(SLOT);
            location.reload();
        },
    }, "Cancel");

    /** @returns {Promise<void>} */
    const check = () => post("/page/device", { text }).then(
        ({ name }) => replace(element, offer(text, name, accounts, cancel)),
        error => {
            const isOutage = error instanceof Failure && error.isOutage;
            const cause = error.status === 400 ? "it is damaged or incomplete. Scan the code again." : error;
            if (!isOutage) {
                sessionStorage.removeItem(SLOT);
            }
            replace(element, page("This link cannot be used", failure(cause),
                actions(isOutage && action("Try again", check), cancel)));
        });

    check();
    return element;
}
