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

/** Whether a scenario keeps a line of another's explanation, or its correct choice with its question or its
 * other choices.
 * @param {string} text @param {string} other */
const keepsAnswer = (text, other) =>
    read(text, "correct").length > 0 && ["question", "guess"].some(name => agree(text, other, name, "correct"))
    || read(text, "answer").some(line => read(other, "answer").includes(line) || agree(text, other, "answer"));

/**
 * The `question` parameter of the address after an edit. It is "withheld" from a change to the run until the reader
 * makes it "asked" for one answer, and is dropped when another scenario replaces the text.
 * @param {string} text @param {string} before @param {string | null} parameter Its value before the edit.
 * @param {boolean} hasRun False if `before` could not be played. Correcting it then changes no run.
 */
export function questionAfterEdit(text, before, parameter, hasRun) {
    const isSameRun = runOf(text) === runOf(before);
    if (!isSameRun && !agree(text, before, "question") && !keepsAnswer(text, before)) {
        return null;
    }
    const isOutdated = parameter === "asked"
        ? !isSameRun || !agree(text, before, "question", "correct", "answer")
        : hasRun && !isSameRun;
    return isOutdated ? "withheld" : parameter;
}

/** Whether a scenario's answer may have been written for another run. A file can be an edited copy of a lesson.
 * @param {string} text @param {string | null} parameter See `questionAfterEdit`. @param {string[]} lessons */
export function isWithheld(text, parameter, lessons) {
    if (lessons.some(one => runOf(one) === runOf(text) && agree(text, one, "question", "correct", "answer"))) {
        return false;
    }
    return parameter
        ? parameter === "withheld" && ["correct", "answer"].some(name => read(text, name).length > 0)
        : lessons.some(one => keepsAnswer(text, one) && runOf(one) !== runOf(text));
}
