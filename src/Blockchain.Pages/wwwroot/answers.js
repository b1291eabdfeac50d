// Whether a scenario's answer was written for the run that the scenario now produces.
import { wordsOf } from "./delivery.js";

/** The directives that have no effect on the simulation. */
const PRESENTATION = ["title", "question", "guess", "correct", "look", "answer", "try", "stop"];

/** A scenario's directives, without comments and spacing. @param {string} text @returns {string[][]} */
const directivesOf = text => text.split(/[\r\n]/).map(wordsOf).filter(([name]) => name);

/** @param {string} text */
const runOf = text => JSON.stringify(directivesOf(text).filter(([name]) => !PRESENTATION.includes(name)));

/** The lines of one directive. @param {string} text @param {string} wanted */
const read = (text, wanted) =>
    directivesOf(text).filter(([name, word]) => name === wanted && word).map(([, ...words]) => words.join(" "));

/** @param {string} text @param {string} other @param {string[]} names */
const agree = (text, other, ...names) => names.every(name => read(text, name).join(" ") === read(other, name).join(" "));

/** Whether a scenario keeps a line of another's explanation, or its question with the correct choice.
 * @param {string} text @param {string} other */
const keepsAnswer = (text, other) => read(text, "correct").length > 0 && agree(text, other, "question", "correct")
    || read(text, "answer").some(line => read(other, "answer").includes(line) || agree(text, other, "answer"));

/**
 * The scenario that an answer was written for, if that is another run.
 * @param {string} text
 * @param {string[]} originals The scenarios from which it may have been edited. Each one's answer holds for its run.
 * @param {string[]} [drafts] Others, whose answers were withheld.
 */
export function findOriginal(text, originals, drafts = []) {
    const isSameRun = (/** @type {string} */ one) => runOf(one) === runOf(text);
    return originals.some(one => isSameRun(one) && agree(text, one, "question", "correct", "answer"))
        ? undefined
        : [...originals, ...drafts].find(one => keepsAnswer(text, one) && !isSameRun(one));
}
