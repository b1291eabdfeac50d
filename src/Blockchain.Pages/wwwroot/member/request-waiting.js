// Keeps a request link that was opened without an account. Setting one up replaces the address.
import { note } from "./parts.js";
import { isRequest } from "./request-link.js";

const SLOT = "waiting-request";

export const keptRequest = () => sessionStorage.getItem(SLOT);

/** Keeps the request in the address, if there is one. */
export function keepRequest() {
    if (isRequest(location.hash)) {
        sessionStorage.setItem(SLOT, location.hash);
    }
}

/** Tells the visitor what to do with a kept request. @param {HTMLElement} screen */
export function mentionRequest(screen) {
    if (keptRequest() !== null) {
        screen.querySelector("h1")?.after(note("plain", "Your link requests a payment. Open your account here to "
            + "review it. If you use the installed program or another browser, copy the link from its message, and "
            + "choose \"Paste a request link\" under Pay there."));
    }
}

/** Opens a kept request in place of the overview. A new account first gets its screen for the backup. */
export function resumeRequest() {
    const kept = keptRequest();
    if (kept !== null && (isRequest(location.hash) || ["", "#/"].includes(location.hash))) {
        sessionStorage.removeItem(SLOT);
        history.replaceState(null, "", isRequest(location.hash) ? location.hash : kept);
    }
}
