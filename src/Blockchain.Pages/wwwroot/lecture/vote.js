// The room's answers to the question on the projector: first only their number, and then their distribution.
import { control, lecture, onLecture } from "./class.js";
import { count, h, show } from "../dom.js";
import { onKeys } from "../keys.js";
import { letterOf } from "../quiz.js";
import { canAct } from "../server.js";

export const VOTE_KEY = ["A", "ask the room again"];
const SHOWN_ROUNDS = 2;
/** Session storage belongs to one window, and lasts from page to page. */
const ASKED = "asked";

/** Whether this window has asked or closed the room's current question. */
export const isOwnVote = () => sessionStorage.getItem(ASKED) === JSON.stringify(lecture?.vote?.question);

/** @param {number[]} totals @param {number} round */
function drawRound(totals, round) {
    const all = totals.reduce((sum, each) => sum + each);
    return h("div", { class: "round" }, h("span", {}, `Vote ${round + 1}`), totals.map((value, i) =>
        h("label", {}, h("b", {}, letterOf(i)), h("progress", { value, max: all }),
            `${value} (${Math.round(100 * value / all)}%)`)));
}

/** A lecturer's page has one, and other pages have none. */
class Room {
    #totals = h("div", { role: "status" });
    #button = h("button", { onclick: () => this.#send(this.#vote?.isOpen ? "close" : "again") });
    /** @type {import("./class.js").Question | undefined} */
    #question;
    #fault = "";
    #isNewPage = true;
    /** Requests go one by one, so that quick clicks keep their order. */
    #sending = Promise.resolve();

    element = h("div", { class: "votes" }, this.#totals, this.#button);

    constructor() {
        onLecture(() => this.#draw());
        onKeys((/** @type {KeyboardEvent} */ { key }) =>
            key.toLowerCase() === "a" && this.element.offsetParent && (() => this.#send("again")));
    }

    /** Another window may have asked something else since. */
    get #vote() {
        return JSON.stringify(lecture?.vote?.question) === JSON.stringify(this.#question) ? lecture?.vote : null;
    }

    /** Whether there may be a distribution to show before the answer. The count lags, so even 0 may become one. */
    get hasHiddenAnswers() {
        return this.#vote?.isOpen === true && !this.#fault;
    }

    /** Puts a question on the phones, or takes the last one off. @param {import("../quiz.js").Lesson} [lesson] */
    ask(lesson) {
        this.#question = lesson && { text: lesson.question, choices: lesson.ballot ?? lesson.guesses };
        // Merely opening a page must not end another window's vote.
        const mayAsk = lesson && !(this.#isNewPage && lecture?.vote);
        this.#isNewPage = false;
        this.#send(lesson ? "show" : "withdraw", () => mayAsk || isOwnVote());
    }

    close() {
        this.#send("close", () => Boolean(this.#vote));
    }

    /** @param {string} action @param {() => boolean} isDue Asked once the earlier requests are done. */
    #send(action, isDue = () => true) {
        const [route, question] = [`vote/${action === "again" && !this.#vote ? "show" : action}`, this.#question];
        this.#sending = this.#sending.then(async () => {
            if (isDue()) {
                sessionStorage.setItem(ASKED, JSON.stringify(question ?? null));
                this.#fault = await control(route, question);
            }
            this.#draw();
        });
    }

    #draw() {
        const { isOpen, answers = 0, results = [] } = this.#vote ?? {};
        const awake = lecture?.students.filter(one => one.isAwake).length ?? 0;
        const state = isOpen
            ? h("p", {}, h("b", {}, count(answers, "answer")), ` so far. ${count(awake, "phone is", "phones are")} awake.`)
            : [this.#vote && results.length === 0 && "Nobody has answered.", results.map(drawRound).slice(-SHOWN_ROUNDS)];
        const other = lecture?.vote && !this.#vote && "The room has another question.";
        const askLabel = other ? "Ask this one" : "Ask again";
        show(this.#totals, this.#fault ? h("p", { class: "bad" }, this.#fault) : other || state);
        show(this.#button, isOpen ? "Show the votes" : askLabel);
    }
}

/** @typedef {Room} VotingRoom */

/** @type {Room | undefined} */
let room;

export const findRoom = () => room ??= lecture && canAct() ? new Room() : undefined;
