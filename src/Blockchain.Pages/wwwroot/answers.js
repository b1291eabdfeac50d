// Whether a scenario's answer was written for the run that the scenario now produces.
import { wordsOf } from "./delivery.js";

/** The directives that have no effect on the simulation. */
const PRESENTATION = ["title", "question", "guess", "correct", "look", "answer", "try", "stop"];

/** A scenario's directives, without comments and spacing. @param {string} text @returns {string[][]} */
const directivesOf = text => text.split(/[\r\n]/).map(wordsOf).filter(([name]) => name);

/** @param {string} text */
const runOf = text => JSON.stringify(directivesOf(text).filter(([name]) => !PRESENTATION.includes(name)));

/** The explanation, or else the question with its correct choice. Empty if there is neither. @param {string} text */
function answerOf(text) {
    const read = (/** @type {string} */ wanted) =>
        directivesOf(text).flatMap(([name, ...words]) => name === wanted ? words : []).join(" ");
    return read("answer") || read("correct") && `${read("question")}\n${read("correct")}`;
}

/**
 * The scenario that an answer was written for, if that is another run.
 * @param {string} text
 * @param {string[]} originals The scenarios from which it may have been edited.
 */
export function findOriginal(text, originals) {
    const original = originals.find(one => answerOf(one) !== "" && answerOf(one) === answerOf(text));
    return original !== undefined && runOf(original) !== runOf(text) ? original : undefined;
}
