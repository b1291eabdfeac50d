// The QR code and link with which a class joins (`ui --join`).
import { NEW_CLASS, lecture, onLecture } from "./class.js";
import { $, h, isTyping, show } from "../dom.js";
import { get } from "../server.js";

export const JOIN_KEY = ["J", "show or hide the code for joining"];
const WAS_SHOWN = "join-code-shown";
const NEWEST = 12;

/**
 * Adds the Join button and its dialog.
 * @param {boolean} isProjector Whether the dialog opens by itself, once per browser tab and class.
 */
export function offerJoining(isProjector) {
    const code = h("div", { class: "code" });
    const [link, newest] = [h("div", { class: "links" }), h("p", { class: "soft newest" })];
    const dialog = h("dialog", { class: "invitation", "aria-label": "Join" }, code,
        h("form", { method: "dialog" }, h("h2", {}, "Scan to join"), link, h("p", { id: "joined", role: "status" }),
            newest, h("button", { autofocus: true }, "Hide (J)")));
    onLecture(({ students, size, isOpen }) => {
        const awake = students.filter(one => one.isAwake);
        const limit = awake.length >= size ? ". The class is full" : "";
        show(dialog.querySelector("#joined"),
            isOpen ? `${awake.length} connected${limit}` : h("span", { class: "bad" }, "Joining is locked"));
        show(newest, awake.slice(-NEWEST).reverse().map(one => one.name).join(", "));
    });
    document.body.append(dialog);
    $("#keys").before(h("button", { onclick: toggle, title: "Show the code for joining (J)" }, "Join"));
    addEventListener("keydown", event => {
        if (event.key.toLowerCase() === "j" && !isTyping(event)) {
            toggle();
        }
    });
    addEventListener(NEW_CLASS, showOnce);
    showOnce();

    function showOnce() {
        const current = lecture?.code ?? "";
        if (isProjector && sessionStorage.getItem(WAS_SHOWN) !== current) {
            sessionStorage.setItem(WAS_SHOWN, current);
            toggle();
        }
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
            show(link, h("a", { href: url, target: "_blank" }, url), isProjector && withoutCamera(url, classroom));
        } catch (fault) {
            show(code);
            show(link, h("span", { class: "bad" }, /** @type {Error} */ (fault).message));
        }
        dialog.showModal();
    }
}

/** Only a class has a join code. @param {string} url @param {string | null} classroom */
function withoutCamera(url, classroom) {
    if (!lecture) {
        // Behind a proxy, the class may not reach this machine.
        const isReachable = classroom !== null && new URL(classroom).hostname === new URL(url).hostname;
        return isReachable && h("p", {}, "No camera? Open this and press Join: ", h("code", {}, classroom));
    }
    return h("p", {}, "No camera? Open ", h("code", {}, new URL(url).origin), " and type ",
        h("code", { id: "join-code" }, lecture.code.replace(/.../, "$& ")));
}

/** @param {number} connected How many clients the bank relays for. */
export function tellJoined(connected) {
    if ($("#joined") && !lecture) {
        show($("#joined"), `${connected} connected`);
    }
}
