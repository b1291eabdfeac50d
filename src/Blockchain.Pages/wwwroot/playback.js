// Plays a finished run with its caption and, for a lesson, its question. Used by the Lessons page, races and exported files.
import { nextStop } from "./clicker.js";
import { disabledRules, markLost } from "./delivery.js";
import { $, h, list, show } from "./dom.js";
import { keyOf } from "./history.js";
import { Network } from "./network.js";
import { NodesPlayer } from "./nodes.js";
import { drawOutcome } from "./outcome.js";
import { Player } from "./player.js";
import { Quiz } from "./quiz.js";
import { Run } from "./run.js";
import { saveMenu } from "./saving.js";
import { stepCaption } from "./steps.js";
import { story } from "./story.js";

/**
 * Everything needed to play a run, and therefore all that an exported file stores.
 * @typedef {object} Content
 * @property {string} title
 * @property {any[]} lines The trace.
 * @property {string} [script] The scenario that produced it.
 * @property {number[]} [lanes] For a race of the stage, its entrants.
 * @property {import("./quiz.js").Lesson} [lesson]
 */

/**
 * @typedef {{ head: any[], rest: any[], isBad?: boolean }} Story
 * @typedef {(told: Story) => void} OnStory
 */

/** The elements that `play` fills. */
export const playbackLayout = () => h("div", { class: "playback" },
    h("div", { id: "screen" },
        h("div", { id: "story", class: "hero" }, h("h1"), h("div", { id: "quiz" }), h("p", { "aria-live": "polite" })),
        h("section", { id: "player", "aria-label": "Diagram" }),
        h("p", { id: "sent", class: "soft" })),
    h("section", { id: "answer", "aria-label": "Explanation" }));

/** @param {Story} story */
const caption = ({ head, rest, isBad }) => show($("#story > p"), h("b", { class: isBad && "bad" }, head), " ", rest);

/** @param {Content} content */
const isSlide = ({ script, lanes }) => script !== undefined || lanes !== undefined;

/**
 * @param {Content} content
 * @param {import("./lecture/vote.js").VotingRoom} [room] The class that answers its question.
 * @param {(message: any) => void} [onMessage] Called when an arrow is clicked.
 * @returns {Player | NodesPlayer}
 */
export function play(content, room, onMessage) {
    $("#screen").classList.toggle("slide", isSlide(content));
    $("#screen").classList.toggle("of-stage", content.lanes !== undefined);
    show($("#story h1"), content.title);
    [$("#quiz"), $("#answer")].forEach(part => part.replaceChildren());
    room?.ask(content.lesson);

    /** @type {OnStory} */
    let onStory = caption;
    const playRun = /^\s*network\s+open\b/m.test(content.script ?? "") ? playNodes : playClients;
    const player = playRun(content, told => onStory(told), onMessage);
    if (content.lesson) {
        // In a race, the students follow every one of their own messages.
        onStory = askAtThisMoment(player, content.lesson, room, !content.lanes);
    } else if (content.script !== undefined) {
        $("#answer").append(drawOutcome(content.lines, player instanceof Player ? player.run : undefined));
    }
    return player;
}

/**
 * At the moment of a question, the caption might answer it, so a prompt, the votes or the explanation take its place.
 * A clicker stops there, and goes through those before it steps on.
 * @param {Player | NodesPlayer} player
 * @param {import("./quiz.js").Lesson} lesson
 * @param {import("./lecture/vote.js").VotingRoom} [room]
 * @param {boolean} [skipsIdleSteps]
 * @returns {OnStory}
 */
function askAtThisMoment(player, lesson, room, skipsIdleSteps) {
    const start = player.moment;
    const quiz = new Quiz(lesson, () => {
        quiz.isRevealed && room?.close();

        // The room's votes come before the answer.
        return quiz.isRevealed && room?.hasHiddenAnswers ? quiz.reveal(false) : showQuestion();
    });

    /** @param {Story} [told] */
    function tell(told) {
        const isElsewhere = told !== undefined && player.moment !== start;
        const words = quiz.isRevealed ? lesson.answer : "Choose an answer, then press › to step through the run.";
        caption(isElsewhere ? told : { head: [], rest: [words] });
        room?.element.toggleAttribute("hidden", isElsewhere || quiz.isRevealed);
    }

    function showQuestion() {
        player.go(start);
        player instanceof Player && player.hideLater(!quiz.isRevealed);
        quiz.isRevealed && lesson.onReveal?.();
        tell();
    }

    player.page = (/** @type {number} */ by) => {
        const from = player.moment;
        if (by > 0 && from >= start && !quiz.isRevealed) {
            return quiz.reveal(true);
        }
        if (by < 0 && from === start && quiz.isRevealed) {
            return quiz.reveal(false);
        }
        if (skipsIdleSteps && player instanceof Player) {
            player.go(nextStop(player.run, from, by));
        } else {
            player.step(by);
        }
        if ((from - start) * (player.moment - start) < 0) {
            showQuestion();
        }
    };
    $("#quiz").append(quiz.choices, room?.element ?? "");
    $("#answer").append(quiz.explanation);
    showQuestion();
    return tell;
}

/**
 * @param {Content} content
 * @param {OnStory} onStory
 * @param {(message: any) => void} [onMessage]
 */
function playClients(content, onStory, onMessage) {
    const run = Run.of(content.lines);
    markLost(content.script ?? "", run);
    const start = startOf(run, content);
    const disabled = disabledRules(content.script ?? "");
    const onMoment = (/** @type {number} */ t) => {
        const kinds = run.messages.filter(one => (one.sent ?? Infinity) <= t).map(one => one.kind);
        const totals = [...new Set(kinds)].map(kind => `${kinds.filter(one => one === kind).length} ${kind}`);
        const isUnderWay = t !== start && t < run.times.at(-1);
        const step = (content.lanes || isUnderWay) && stepCaption(run, t);
        show($("#sent"), disabled.length > 0 && h("b", {}, `Disabled: ${list(disabled)}. `),
            step ? h("span", { id: "step" }, step) : totals.length > 0 && !run.snapshots && `Messages so far: ${list(totals)}.`);
        onStory(story(run, t));
    };
    const player = new Player($("#player"), run,
        { content: () => content, onMessage, onMoment, isScenario: isSlide(content), lanes: () => content.lanes ?? [] });
    if (start !== undefined) {
        player.go(start);
    }
    return player;
}

/**
 * A scenario opens at its `stop` time, or just before the first finding or entry. A violation opens at the end, unless
 * it is the answer to a lesson. A race opens before any REQUEST that its question names arrives.
 * @param {Run} run
 * @param {Content} content
 * @returns {number | undefined}
 */
function startOf(run, { script, lesson, lines, lanes }) {
    if (lanes && lesson) {
        const requests = run.messages.filter(one =>
            one.kind === "REQUEST" && one.sent !== undefined && lesson.requests?.includes(keyOf(one.token)));
        return run.stepFrom(Math.min(...requests.map(one => one.received ?? Infinity)), -1);
    }
    const first = run.notes[0]?.t ?? Math.min(...run.turns.map(turn => turn.entered ?? Infinity));
    if (script === undefined || first === Infinity || lines.at(-1).violation && !lesson) {
        return undefined;
    }
    const [, time, unit] = /^\s*stop\s+(\d+)(ms|s)\b/m.exec(script) ?? [];
    return time ? Number(time) * (unit === "s" ? 1000 : 1) : run.stepFrom(first, -1);
}

/** @param {Content} content @param {OnStory} onMoment */
function playNodes(content, onMoment) {
    const network = new Network();
    network.hasPages = false;
    content.lines.forEach(line => network.add(line));
    const last = content.lines.at(-1).t;
    const start = network.eventFrom(network.events.find(event => event.event === "reorganization")?.t ?? last, -1) ?? 0;
    const player = new NodesPlayer($("#player"), network, { last: () => last, isLive: false, onMoment, tools: saveMenu(() => content) });
    show($("#sent"));
    player.go(start);
    return player;
}
