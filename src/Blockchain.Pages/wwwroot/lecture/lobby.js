// The lecturer's dialog: who is in the class, who is on the stage, and the controls.
import { NEW_CLASS, control, lecture, onLecture } from "./class.js";
import { $, count, h, show, who } from "../dom.js";
import { download } from "../export.js";
import { onKeys } from "../keys.js";
import { getFile } from "../server.js";

/** @typedef {import("./class.js").Student} Student */

export const LOBBY_KEY = ["C", "show the class and its controls"];
const BY_NAME = new Intl.Collator(undefined, { numeric: true });

/** Adds the Class button and its dialog. */
export function offerLobby() {
    const [heading, notice] = [h("h2"), h("p", { role: "status" })];
    const search = h("input", { type: "search", placeholder: "Find a name", "aria-label": "Find a name", oninput: draw });
    const [stage, audience] = [h("ul", { "aria-label": "Stage" }), h("ul", { "aria-label": "Students" })];
    const lock = h("button", { onclick: () => run(lecture?.isOpen ? "lock" : "unlock") });
    const restart = h("button", { onclick: startOver }, "New class");
    const dialog = h("dialog", { class: "lobby", "aria-label": "Class" },
        h("div", { class: "buttons" }, heading, h("button", { onclick: () => run("delays/clear") }, "Clear delays"), lock,
            h("button", { onclick: saveAnswers }, "Save answers"), restart,
            h("button", { autofocus: true, onclick: () => dialog.close() }, "Close")),
        h("div", { class: "buttons" }, h("h3", {}, "Stage"),
            h("button", { onclick: () => run("stage/random") }, "Choose at random"),
            h("button", { onclick: () => run("stage/clear") }, "Empty the stage"), notice),
        stage,
        h("div", { class: "buttons" }, h("h3", {}, "Audience"), search,
            h("span", { class: "soft" }, "Select a name to put it on the stage. Pale names are asleep.")),
        audience);

    /** Rows are kept, so that a button does not vanish under the pointer. @type {Map<string, HTMLElement>} */
    const rows = new Map();

    /** @param {string} route */
    async function run(route) {
        show(notice, await control(route));
    }

    function saveAnswers() {
        getFile("api/class/votes").then(file => download("answers.csv", file), error => show(notice, error.message));
    }

    async function startOver() {
        if (confirm("Start a new class? Every student must scan again. The old ledger is kept, but unsaved answers are not.")) {
            show(notice, "Starting a new class…");
            await run("new");
            dispatchEvent(new Event(NEW_CLASS));
        }
    }

    /** @param {Student} student */
    function rowOf({ id, name, isAwake, delayMs }) {
        const key = `${id} ${name}`;
        const remove = () => confirm(`Remove ${name} (account ${id}) from the class?`) && run(`remove/${id}`);
        const row = rows.get(key) ?? h("li", {},
            h("button", { onclick: () => run(`stage/${lecture?.stage.includes(id) ? "drop" : "add"}/${id}`) }, who(id, name)), h("small"),
            h("button", { class: "quiet", title: "Remove", "aria-label": `Remove ${name}`, onclick: remove }, "×"));
        rows.set(key, row);
        row.classList.toggle("off", !isAwake);
        show(row.children[1], delayMs > 0 && `delay ${delayMs / 1000} s`);
        return row;
    }

    /** @param {HTMLElement} place @param {HTMLElement[]} wanted */
    function fill(place, wanted) {
        if (wanted.length !== place.children.length || wanted.some((row, i) => row !== place.children[i])) {
            place.replaceChildren(...wanted);
        }
    }

    function draw() {
        if (!lecture || !dialog.open) {
            return;
        }
        const { students, stage: chosen, isOpen, canRestart } = lecture;
        const present = students.filter(one => !one.isRemoved).sort((a, b) => BY_NAME.compare(a.name, b.name));
        const awake = present.filter(one => one.isAwake).length;
        show(heading, `${count(present.length, "student")}, ${awake} awake${isOpen ? "" : ". Joining is locked"}`);
        show(lock, isOpen ? "Lock joining" : "Unlock joining");
        restart.hidden = !canRestart;
        const focused = /** @type {HTMLElement} */ (document.activeElement);
        fill(stage, present.filter(one => chosen.includes(one.id)).map(rowOf));
        fill(audience, present.filter(one => !chosen.includes(one.id)
            && one.name.toLowerCase().includes(search.value.trim().toLowerCase())).map(rowOf));

        // A row loses the focus when it moves.
        if (focused !== document.activeElement) {
            (focused.isConnected ? focused : search).focus();
        }
    }

    function open() {
        dialog.showModal();
        draw();
    }

    document.body.append(dialog);
    $("#keys").before(h("button", { onclick: open, title: "Show the class and its controls (C)" }, "Class"));
    onKeys((/** @type {KeyboardEvent} */ event) => event.key.toLowerCase() === "c" ? open : undefined);
    onLecture(draw);
}
