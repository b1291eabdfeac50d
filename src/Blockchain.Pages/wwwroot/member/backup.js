// Backing up the key, as a recovery text or a file, and saving the records as evidence.
import { h, show } from "../dom.js";
import { download } from "../export.js";
import { address, post, send } from "./api.js";
import { host } from "./host.js";
import { action, actions, copyButton, failure, field, hint, note, section } from "./parts.js";

/**
 * @typedef {object} Source
 * @property {string} name
 * @property {boolean} [isOpen] Otherwise the account is found by its name, and need not be running.
 * @property {(result: HTMLElement) => unknown} [onSaved] Called when the member says that the backup is safe.
 */

/** @param {Source} source @param {string} kind */
const read = ({ name, isOpen }, kind) => send(address("/page/export", { kind, name: isOpen ? null : name }));

/** A translator or spell checker would send the text to a server. @param {string} text @param {string} label */
export function textBox(text, label) {
    const box = h("textarea", { readonly: true, rows: 5, spellcheck: "false", translate: "no" }, text);
    return [field(label, box), copyButton(box)];
}

/** @param {string[]} texts */
const explainTexts = texts => [
    texts.length > 1 && note("warn", "Your key is being replaced, so keep both texts. One of them will work."),
    texts.map((text, index) => textBox(text, texts.length > 1 ? `Recovery text ${index + 1}` : "Recovery text")),
    hint("Copy it into a password manager. It holds only your key. Your balance and history come from the bank, so "
        + "restoring needs the bank. It lacks pending payments."),
];

/** @param {Source} source @param {...unknown} more Beside the button. */
function backupChoices(source, ...more) {
    const { name, onSaved } = source;
    const [file, result] = [`${name}-key-backup.zip`, h("div", { class: "stack", role: "status" })];
    const confirm = () => onSaved
        && h("button", { type: "button", onclick: () => onSaved(result) }, "I have it in a safe place");

    async function showText() {
        const texts = (await (await read(source, "text")).text()).split("\n");
        result.replaceChildren(h("div", { class: "stack" }, explainTexts(texts),
            actions(confirm(), h("button", { type: "button", onclick: () => result.replaceChildren() }, "Hide it"))));
        result.querySelector("textarea")?.scrollIntoView({ block: "center" });
    }

    async function saveFile() {
        download(file, await read(source, "backup"));
        result.replaceChildren(note("plain", `Look for ${file} in your downloads, and move it to a safe place. Some `
            + "browsers block the download; then use the recovery text. ", confirm()));
    }

    return h("div", { class: "stack" },
        note("plain", "Keep a recovery text, or save a backup file. Anyone who has either can spend your money, so "
            + "never send it to anyone, not even your treasurer."),
        actions(action("Show my recovery text", showText), action("Save a backup", saveFile)),
        result, more.length > 0 && actions(more));
}

const storageRisk = () => host.isPersistent
    ? "This browser has agreed to keep your key, but clearing its site data still erases it."
    : "A browser can clear its storage without asking, and your key with it. Safari may do so after seven days in "
        + "which you do not tap or click on this page. Just opening it does not count.";

/** @param {import("./types.js").Open} open @param {...unknown} more Beside the button. */
export function backup({ name, publicKey }, ...more) {
    /** @param {HTMLElement} result */
    const onSaved = result => post(address("/page/backed-up", { publicKey })).then(
        () => show(result, note("good", "Your key is backed up.")), error => show(result, failure(error)));
    return [
        h("p", {}, "Your key is what makes this account yours. With a backup, you can use it on another device, or "
            + "after the bank has moved."),
        host.isTab && note("warn", `${storageRisk()} Keep a backup of your key, or `,
            h("a", { href: "#/guardians" }, "choose guardians"), "."),
        backupChoices({ name, isOpen: true, onSaved }, ...more),
    ];
}

/** For an account that is not open. @param {string} name @param {Source["onSaved"]} [onSaved] */
export const backupSection = (name, onSaved) => section(`Back up the key of ${name}`, backupChoices({ name, onSaved }));

/** For a screen that usually passes by itself. @param {string} name */
export const backupIfStuck = name => h("details", {}, h("summary", {}, "If this does not finish"), backupSection(name));

/** @param {Source} source */
export const evidenceButton = source =>
    action("Save the records", async () => download(`${source.name}-records.zip`, await read(source, "evidence")));
