// The lecturer's question on a student's phone.
import { h, show } from "../dom.js";

/** @param {(answer: { vote: number, choice: number }) => void} onAnswer */
export function ballot(onAnswer) {
    const [choices, status] = [h("div"), h("p", { class: "soft", role: "status" })];
    const element = h("section", { class: "ballot", "aria-label": "Question", hidden: true }, choices, status);
    /** @type {number | undefined} */
    let shown;

    /** @param {import("./types.js").OwnVote | null} vote */
    function draw(vote) {
        element.hidden = !vote;
        if (!vote) {
            return;
        }
        const { id, question, choice, isCounted } = vote;
        if (id !== shown) {
            shown = id;
            choices.replaceChildren(h("h2", {}, question.text), ...question.choices.map((text, i) =>
                h("button", { onclick: () => onAnswer({ vote: id, choice: i }) }, h("b", {}, String.fromCharCode(65 + i)), text)));
        }
        [...choices.querySelectorAll("button")].forEach((button, i) => button.setAttribute("aria-pressed", i === choice));
        const progress = isCounted ? "Counted. You can still change it." : "Sending…";
        show(status, choice === null ? "The projector shows only totals." : progress);
    }

    return { element, draw };
}
