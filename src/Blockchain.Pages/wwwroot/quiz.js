// A multiple-choice question about a run: a lesson's, or who has won a race.
import { h } from "./dom.js";

/**
 * @typedef {{ question: string, guesses: string[], correct: number | null, lookAt: string, answer: string, try: string,
 *     ballot?: string[], requests?: string[], onReveal?: () => void }} Lesson
 *     `ballot` replaces the guesses on phones and in saved answers. `requests` has the timestamps that a race asks about.
 */

/** @param {number} choice */
export const letterOf = choice => String.fromCharCode(65 + choice);

export class Quiz {
    isRevealed = false;
    #feedback = h("p", { role: "status" });
    #lesson;
    #onChange;
    #buttons;
    #answer;

    /** @param {Lesson} lesson @param {() => void} onChange Called when the answer is shown or hidden. */
    constructor(lesson, onChange) {
        this.#lesson = lesson;
        this.#onChange = onChange;
        this.#answer = h("details", { ontoggle: () => this.reveal(this.#answer.open) }, h("summary", {}, "Answer"),
            h("p", {}, lesson.answer), lesson.try && [h("h2", {}, "Try this"), h("p", {}, lesson.try)]);
        this.#buttons = lesson.guesses.map((guess, i) =>
            h("button", { "aria-pressed": false, onclick: () => this.#choose(i) }, h("b", {}, letterOf(i)), guess));
        this.choices = h("div", { class: "guesses", role: "group", "aria-label": "Choose an answer" }, this.#buttons, this.#feedback);
        this.explanation = h("div", { class: "why" },
            lesson.lookAt && h("details", {}, h("summary", {}, "Hint"), h("p", {}, lesson.lookAt)), this.#answer);
    }

    /** @param {boolean} isRevealed */
    reveal(isRevealed) {
        if (isRevealed !== this.isRevealed) {
            this.isRevealed = this.#answer.open = isRevealed;
            this.#buttons[this.#lesson.correct ?? -1]?.classList.toggle("correct", isRevealed);
            this.#feedback.textContent = "";
            this.#onChange();
        }
    }

    /** @param {number} chosen */
    #choose(chosen) {
        const isWrong = chosen !== (this.#lesson.correct ?? chosen);
        this.#buttons.forEach((button, i) => button.setAttribute("aria-pressed", i === chosen));
        this.#buttons[chosen].classList.toggle("wrong", isWrong);
        this.reveal(this.isRevealed || !isWrong);
        if (this.#lesson.correct !== null && (isWrong || this.isRevealed)) {
            this.#feedback.textContent = isWrong ? "Not quite. Try again." : "Correct.";
        }
    }
}
