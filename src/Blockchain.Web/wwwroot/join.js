// The QR code and link with which a class joins (`ui --join`).
import { $, h, isTyping, show } from "./dom.js";
import { get } from "./server.js";

export const JOIN_KEY = ["J", "show or hide the code for joining"];
const WAS_SHOWN = "join-code-shown";

/**
 * Adds the Join button and its dialog.
 * @param {boolean} isProjector Whether the dialog opens by itself, once per browser tab.
 */
export function offerJoining(isProjector) {
    const code = h("div", { class: "code" });
    const link = h("div", { class: "links" });
    const dialog = h("dialog", { class: "invitation", "aria-label": "Join" }, code,
        h("form", { method: "dialog" }, h("h2", {}, "Scan to join"),
            h("p", {}, "Your browser becomes a client with its own account. There is nothing to install."), link,
            h("p", { id: "joined", role: "status" }), h("button", { autofocus: true }, "Hide (J)")));
    document.body.append(dialog);
    $("#keys").before(h("button", { onclick: toggle, title: "Show the code for joining (J)" }, "Join"));
    addEventListener("keydown", event => {
        if (event.key.toLowerCase() === "j" && !isTyping(event)) {
            toggle();
        }
    });
    if (isProjector && sessionStorage.getItem(WAS_SHOWN) === null) {
        sessionStorage.setItem(WAS_SHOWN, "");
        toggle();
    }

    // Fetches the link each time, because `invite --new` replaces it.
    async function toggle() {
        if (dialog.open) {
            dialog.close();
            return;
        }
        try {
            const { url, svg, classroom } = await get("api/join");
            show(code, h("img", { src: `data:image/svg+xml,${encodeURIComponent(svg)}`, alt: "QR code of the link" }));
            show(link, h("a", { href: url, target: "_blank" }, url),
                isProjector && h("p", {}, "No camera? Open this and press Join: ", h("code", {}, classroom)));
        } catch (fault) {
            show(code);
            show(link, h("span", { class: "bad" }, /** @type {Error} */ (fault).message));
        }
        dialog.showModal();
    }
}

/** @param {number} connected How many clients the bank relays for. */
export function tellJoined(connected) {
    if ($("#joined")) {
        show($("#joined"), `${connected} connected`);
    }
}
