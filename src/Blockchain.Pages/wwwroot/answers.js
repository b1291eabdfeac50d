// Whether a scenario's answer was written for the run that the scenario now produces.
import { wordsOf } from "./delivery.js";

/** The directives that have no effect on the simulation. */
const PRESENTATION = ["title", "question", "guess", "correct", "look", "answer", "try", "stop"];

/** A scenario's directives, without comments and spacing. @param {string} text @returns {string[][]} */
const directivesOf = text => text.split(/[\r\n]/).map(wordsOf).filter(([name]) => name);

/** @param {string} text */
const runOf = text => JSON.stringify(directivesOf(text).filter(([name]) => !PRESENTATION.includes(name)));

/** Whether a scenario keeps a line of another's explanation, or its question with the correct choice.
 * @param {string} text @param {string} other */
function keepsAnswer(text, other) {
    const read = (/** @type {string} */ source, /** @type {string} */ wanted) =>
        directivesOf(source).filter(([name, word]) => name === wanted && word).map(([, ...words]) => words.join(" "));
    const keeps = (/** @type {string} */ name) =>
        read(text, name).length > 0 && read(text, name).join(" ") === read(other, name).join(" ");
    return keeps("question") && keeps("correct") || keeps("answer")
        || read(text, "answer").some(line => read(other, "answer").includes(line));
}

/**
 * The scenario that an answer was written for, if that is another run.
 * @param {string} text
 * @param {string[]} originals The scenarios from which it may have been edited.
 */
export function findOriginal(text, originals) {
    const original = originals.find(one => keepsAnswer(text, one));
    return original !== undefined && runOf(original) !== runOf(text) ? original : undefined;
}
