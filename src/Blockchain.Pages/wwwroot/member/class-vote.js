// The lecturer's question on a student's phone.
import { h, show } from "../dom.js";

/**
 * @param {(answer: { vote: number, choice: number }) => void} onAnswer
 * @param {() => void} onLate Called when a vote closes before the bank has confirmed the last answer.
 */
export function ballot(onAnswer, onLate) {
    const [choices, status] = [h("div"), h("p", { class: "soft", role: "status" })];
    const element = h("section", { class: "ballot", "aria-label": "Question", hidden: true }, choices, status);
    /** @type {number | undefined} */
    let shown;
    /** @type {{ vote: number, choice: number } | undefined} */
    let uncounted;

    /** @param {import("./types.js").OwnVote | null} vote */
    function draw(vote) {
        if (uncounted && uncounted.vote !== vote?.id) {
            uncounted = undefined;
            onLate();
        } else if (vote?.isCounted && vote.choice === uncounted?.choice) {
            uncounted = undefined;
        }
        element.hidden = !vote;
        if (!vote) {
            return;
        }
        const { id, question, choice, isCounted } = vote;
        if (id !== shown) {
            shown = id;
            choices.replaceChildren(h("h2", {}, question.text), ...question.choices.map((text, i) =>
                h("button", { onclick: () => onAnswer(uncounted = { vote: id, choice: i }) }, h("b", {}, String.fromCharCode(65 + i)), text)));
        }
        [...choices.querySelectorAll("button")].forEach((button, i) => button.setAttribute("aria-pressed", i === choice));
        const progress = isCounted ? "Counted. You can still change it." : "Sending…";
        show(status, choice === null ? "The projector shows only totals." : progress);
    }

    return { element, draw };
}
