// Signing in with the link of `treasurer invite`. It takes a click, so that a mail program's preview cannot use it up.
import { h } from "../dom.js";
import { keepKey } from "../member/api.js";
import { form, hint, page } from "../member/parts.js";
import { store } from "../member/storage.js";

/** The secret in the address, without the punctuation that a message may put after it; undefined for none. */
export const invitation = () => /^#treasurer-([\da-f]+)(?!\w)/.exec(location.hash)?.[1];

const newKey = () =>
    Array.from(crypto.getRandomValues(new Uint8Array(32)), byte => byte.toString(16).padStart(2, "0")).join("");

/**
 * The key is stored first, so that a retry after a lost reply registers the same one. Another link gets another key.
 * @param {string} secret
 */
async function register(secret) {
    const pending = `next-key-${secret.slice(0, 16)}`;
    const key = localStorage.getItem(pending) ?? newKey();
    store(pending, key);
    const response = await fetch("/page/sign-in", {
        method: "POST",
        headers: { "Authorization": `Bearer ${secret}`, "Content-Type": "application/json" },
        body: JSON.stringify({ key }),
    }).catch(() => null);
    if (!response?.ok) {
        throw new Error(response?.status === 401
            ? "this link is used, expired or replaced. If you did not use it, tell your operator at once."
            : "there was no answer. Try again in this browser.");
    }
    keepKey(key);
    localStorage.removeItem(pending);
    location.replace("#/");
}

/** @param {string} secret */
export const signInScreen = secret => page("Sign in",
    form([h("p", {}, "This link signs in one browser, which can then book deposits and manage the members. Use it on "
        + "a device that only you use, and not in a private window.")], "Sign in here", () => register(secret)));

export const signedOutScreen = () => page("Not signed in",
    hint("Ask your operator for a new link. If you started this page yourself, open the address that it printed."));
