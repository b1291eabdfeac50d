// Signing in with the link of `treasurer invite`. It takes a click, so that a mail program's preview cannot use it up.
import { h, show } from "../dom.js";
import { keepKey, keptKey } from "../member/api.js";
import { action, copyButton, field, form, hint, input, link, note, page, section } from "../member/parts.js";
import { store, storeIfRoom } from "../member/storage.js";
import { NOT_SIGNED_IN, TOO_MANY } from "./api.js";

/** The secret in the address, without the punctuation that a message may put after it; undefined for none. */
export const invitation = () => /^#treasurer-([\da-f]+)(?!\w)/.exec(location.hash)?.[1];

const USED_LINK = "used-link";

/** @param {string} secret */
const idOf = secret => secret.slice(0, 16);

/** Whether this browser's key was registered with the link. @param {string} secret */
export const isOwnLink = secret => localStorage.getItem(USED_LINK) === idOf(secret);

const newKey = () =>
    Array.from(crypto.getRandomValues(new Uint8Array(32)), byte => byte.toString(16).padStart(2, "0")).join("");

/**
 * The key is stored first, so that a retry after a lost reply registers the same one. Another link gets another key.
 * @param {string} secret
 */
async function register(secret) {
    const pending = `next-key-${idOf(secret)}`;
    const key = localStorage.getItem(pending) ?? newKey();
    store(pending, key);
    const response = await fetch("/page/sign-in", {
        method: "POST",
        headers: { "Authorization": `Bearer ${secret}`, "Content-Type": "application/json" },
        body: JSON.stringify({ key }),
    }).catch(() => null);
    if (!response?.ok) {
        throw new Error(response?.status === NOT_SIGNED_IN
            ? "this link is used, expired or replaced. If you did not use it, tell your operator at once."
            : "there was no answer. Try again in this browser.");
    }
    keepKey(key);
    localStorage.removeItem(pending);
    storeIfRoom(USED_LINK, idOf(secret));
    location.replace("#/");
}

/** @param {string} secret */
export const signInScreen = (secret, isSignedIn = false) => page("Sign in",
    isSignedIn && note("plain", "This browser is already signed in. A new link replaces that sign-in here."),
    form([h("p", {}, "This link signs in one browser, which can then book deposits and manage the members. Use it on "
        + "a device that only you use, and not in a private window. Afterward, save your sign-in key under Status.")],
    "Sign in here", () => register(secret), isSignedIn && link("#/", "Keep the current one")));

/** @param {string} key As the treasurer has pasted it. */
async function restore(key) {
    // A header cannot hold every character.
    const response = /^[\w-]+$/.test(key) && await fetch("/page/state", { headers: { Authorization: `Bearer ${key}` } })
        .catch(() => null);
    if (!response || !response.ok) {
        throw new Error(response === false || [NOT_SIGNED_IN, TOO_MANY].includes(response?.status ?? 0)
            ? "this key is mistyped, or no longer works." : "the key could not be checked. Try again later.");
    }
    keepKey(key);
    location.reload();
}

export function signedOutScreen() {
    const key = input({ type: "password", name: "password", autocomplete: "current-password", required: true });
    return page("Not signed in",
        form([field("Sign-in key", key, "The one that you saved under Status.")], "Sign in",
            () => restore(key.value.trim())),
        hint("Without one, ask your operator for a new link. If you started this page yourself, open the address that "
            + "it printed."));
}

/** Safari can delete the stored key, and the link works only once. */
export function keySection() {
    const shown = h("div", { class: "stack" });
    return section("Your sign-in key",
        hint("Keep it in a password manager. It signs you in on another device, or after this browser has cleared its "
            + "storage. Anyone who has it can book deposits in your name. If you started this page yourself, it "
            + "works only until you stop it."),
        action("Show my sign-in key", async () => {
            const box = h("textarea", { readonly: true, rows: 3, spellcheck: "false", translate: "no" }, keptKey());
            show(shown, field("Sign-in key", box), copyButton(box));
        }), shown);
}
