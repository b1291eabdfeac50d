// Simulated worlds: lessons with a question each, and random worlds in which rules can be taken out. A world follows from
// the address of the page, so that copying the address shares it.
import { isWithheld, questionAfterEdit } from "./answers.js";
import { disabledRules, networkForm } from "./delivery.js";
import { $, h, list, show, tellStatus } from "./dom.js";
import { onKeys } from "./keys.js";
import { play, playbackLayout } from "./playback.js";
import { PLAYER_KEYS } from "./player.js";
import { about, get, getLines } from "./server.js";
import { findRoom } from "./lecture/vote.js";

export const keys = [...PLAYER_KEYS.filter(([key]) => key !== "Esc"), ["L", "next lesson"]];

/** Each rule that can go: what it says, and why it is there. */
const RULES = {
    fifo: ["links deliver messages in order", "A reply then proves that every earlier request from its sender has arrived."],
    fence: ["the bank rejects stale fencing tokens", "Otherwise, a client that paused while holding the lock could pay after its successor."],
    epoch: ["the bank rejects requests from old views", "The current view's members do not know of such a request, and one of them may hold the lock."],
    dedup: ["the bank deduplicates transfers", "A client that gets no response can then retry safely and learn the original result."],
    catchup: ["a client catches up before it pays", "Otherwise, it could sign a transfer without knowing the ledger."],
    rejoin: ["a restarted client rejoins", "It has lost its request queue, so the bank must admit it to a new view."],
    "one-bank": ["the store rejects writes from a replaced bank", "Otherwise, a bank that paused could keep writing after a failover."],
    heard: ["the first in line waits to hear from everyone", "Otherwise, an earlier request could still be in flight."],
    predecessor: ["the bank holds a pipelined request for its predecessor", "Otherwise, it could overtake an earlier request on the way to the bank."],
    hold: ["a client holds a stored transfer once the account has paid elsewhere", "Otherwise, a payment that its owner has repeated from another device is made twice."],
};
const LAST_SEED = 1000;
const URI_TOO_LONG = 414;

/** Two who want to pay at the same time: the least in which the order of messages matters. */
const OWN_WORLD = "clients 3\nat 0ms  1 pays 3 5.00\nat 0ms  2 pays 3 5.00\n";

let lessons = [];
let asked = 0;
let shown = Promise.resolve();
let player;
/** The controls of the messages, when the world follows a script. */
let network;

export async function open(main) {
    lessons = await get("api/lessons");
    tellStatus("simulated, not your ledger");
    main.replaceChildren(playbackLayout(), h("section", { id: "choose", "aria-label": "Lessons and simulations" }));
    $("#status").before(lessonMenu());
    addEventListener("popstate", showWorld);
    onKeys(({ key }) => key.toLowerCase() === "l" && nextLesson);
    await showWorld();
}

/** Changes the lesson without scrolling to the list below it. */
function lessonMenu() {
    const onchange = () => {
        menu.blur(); // the arrow keys step again, instead of choosing another lesson
        go({ lesson: menu.value });
    };
    const menu = h("select", { id: "lesson", "aria-label": "Lesson", onchange },
        h("option", { value: "", hidden: true }, "Choose a lesson"),
        lessons.map((one, i) => h("option", { value: one.name }, `${i + 1}. ${one.title}`)));
    return menu;
}

/** Shows the world of the address, one after the other: a slow one would take the place of the one that came after it. */
function showWorld() {
    const mine = ++asked;
    return shown = shown.then(() => mine === asked && showAddress());
}

async function showAddress() {
    // What is decided about the messages of the world before would be lost.
    network?.element.toggleAttribute("inert", true);
    const query = new URLSearchParams(location.search);
    const lesson = lessons.find(one => one.name === (query.get("lesson") ?? (query.size ? "" : lessons[0]?.name)));
    const script = query.get("script") ?? lesson?.text;
    drawChoice(query, lesson, script);
    let hasRun = false;
    const onPlay = changed => {
        const question = questionAfterEdit(changed, script, query.get("question"), hasRun);
        go({ ...lesson && { lesson: lesson.name }, script: changed, ...question && { question } });
    };
    try {
        if (script !== undefined) {
            await playScript(script, lesson, isWithheld(script, query.get("question"), lessons.map(one => one.text)), onPlay);
            hasRun = true;
        } else {
            await playSeed(query);
        }
    } catch (fault) {
        player?.close();
        findRoom()?.ask();
        $(".playback").replaceWith(playbackLayout());
        show($("#story h1"), "This simulation cannot be run.");
        show($("#story > p"), h("span", { class: "bad" }, fault.status === URI_TOO_LONG ? "The scenario is too long." : fault.message));
        show($("#answer"), script !== undefined && drawEditor(script, onPlay));
    }
}

async function go(parameters) {
    history.pushState(null, "", `?${new URLSearchParams(parameters)}`);
    await showWorld();
    // The buttons that lead here can stand far below what they show.
    scrollTo(0, 0);
}

function nextLesson() {
    const place = lessons.findIndex(one => one.name === new URLSearchParams(location.search).get("lesson"));
    go({ lesson: lessons[(Math.max(place, 0) + 1) % lessons.length].name });
}

async function simulate(address) {
    player ?? show($("#story h1"), "Simulating…");
    const lines = await getLines(address);
    player?.close();
    return lines;
}

/**
 * Plays a script whose messages the reader can direct.
 * @param isEdited Whether its question and answer may have been written for another run.
 */
async function playScript(script, lesson, isEdited, onPlay) {
    const text = new URLSearchParams({ text: script });
    const isLesson = script === lesson?.text;
    const written = isLesson ? lesson : await get(`api/worlds/lesson?${text}`);
    const lines = await simulate(`api/worlds/script?${text}`);
    const question = isEdited ? "" : written.question;
    const title = question || `This scenario violates ${lines.at(-1).violation ? "an" : "no"} invariant.`;
    player = play({ title, lines, script, lesson: question && written.guesses.length > 0 ? written : undefined }, findRoom(), message => {
        $(".script")?.setAttribute("open", "");
        network.choose(message);
        network.element.scrollIntoView({ block: "nearest" });
    });
    if (isEdited) {
        const ask = () => go({ script: $(".editor textarea").value, question: "asked" });
        $("#answer").append(h("div", { class: "why" },
            written.try && h("div", {}, h("h2", {}, "Try this"), h("p", {}, written.try)),
            h("p", {}, "The question is left out, because the run was edited. When the ", h("code", {}, "correct"),
                " and ", h("code", {}, "answer"), " lines below hold for it: ",
                h("button", { type: "button", onclick: ask }, "Ask the question"))));
    }
    const tools = drawTools(script, player.run, onPlay);
    $("#answer").append(...isLesson ? [h("details", { class: "script" }, h("summary", {}, "Edit this scenario"), tools)] : tools);
}

const capital = text => text[0].toUpperCase() + text.slice(1);

function drawTools(text, run, onPlay) {
    if (!run?.messages.length) {
        network = undefined;
        return [drawEditor(text, onPlay)];
    }
    network = networkForm(text, run, onPlay);
    return [network.element, drawEditor(text, onPlay)];
}

function drawEditor(text, onPlay) {
    const area = h("textarea", { name: "script", rows: text.split("\n").length + 1, spellcheck: "false", "aria-label": "Scenario source" });
    area.value = text;
    return h("form", { class: "editor", onsubmit: event => { event.preventDefault(); onPlay(area.value); } },
        area, h("button", { class: "main" }, "Play"));
}

async function playSeed(query) {
    const address = `api/worlds/seed?${query}`;
    const without = query.get("without");
    const world = `${without ? `Without ${list(without.split(","))}, s` : "S"}eed ${query.get("seed")}`;
    const lines = await simulate(address);
    player = play({ title: `${world} ${lines.at(-1).violation ? "violates an invariant" : "passes"}.`, lines }, findRoom());
    const { run } = player;
    const entered = Math.max(...run.turns.map(turn => turn.entered ?? -Infinity));
    if (!run.verdict?.violation && entered > -Infinity) {
        player.go(run.stepFrom(entered, -1));
    }
    const command = [...query].map(([name, value]) => `--${name === "seed" ? "seeds" : name} ${value}`).join(" ");
    const same = new URLSearchParams(query);
    same.delete("without");
    show($("#answer"),
        h("div", { class: "why" }, (without?.split(",") ?? []).map(rule =>
            h("div", {}, h("h2", {}, `Disabled rule: ${rule}`), h("p", {}, `${capital(RULES[rule][0])}. ${RULES[rule][1]}`)))),
        h("p", { class: "again" }, without && h("a", { href: `?${same}` }, "The same seed with all rules"),
            h("span", {}, "In a terminal:"), h("code", { class: "shell" }, `${about.program} soak ${command}`)));
}

function drawChoice(query, lesson, script) {
    $("#lesson").value = lesson?.name ?? "";
    const out = script === undefined ? query.get("without")?.split(",") ?? [] : disabledRules(script);
    const links = lessons.map((one, i) => h("li", {}, h("a", { href: `?lesson=${one.name}`, "aria-current": one === lesson ? "true" : null },
        h("b", {}, String(i + 1)), h("span", {}, one.title))));
    const rules = Object.entries(RULES).map(([rule, [words]]) => h("label", { class: "rule" },
        h("input", { type: "checkbox", name: "without", value: rule, checked: out.includes(rule) }),
        h("span", {}, rule, h("small", {}, words))));
    const number = (label, name, value, most) => h("label", {}, h("span", {}, label),
        h("input", { name, type: "number", min: 1, max: most, value: query.get(name) ?? value, required: true }));
    const found = h("p", { class: "found", "aria-live": "polite" });
    const faults = ["all", "none", "loss", "delay", "reorder", "crash", "bank-crash", "pause", "partition"];
    const form = h("form", { class: "world", onsubmit: event => { event.preventDefault(); find(form, found); } },
        h("fieldset", {}, h("legend", {}, "Disable rules"), rules),
        h("div", { class: "fields" }, number("Clients", "clients", 3, 8), number("Seed", "seed", 1, 1e9),
            h("label", {}, h("span", {}, "Faults"), h("select", { name: "faults" }, faults.map(fault =>
                h("option", { selected: fault === (query.get("faults") ?? "all") }, fault))))),
        h("div", { class: "buttons" },
            h("button", { class: "main" }, "Find a failing seed"),
            h("button", { type: "button", onclick: () => go(read(form)) }, "Show this seed")),
        found);
    $("#choose").replaceChildren(
        h("div", {}, h("h2", {}, "Lessons"), h("ol", { class: "lessons" }, links),
            h("p", {}, h("a", { href: `?${new URLSearchParams({ script: OWN_WORLD })}` }, "You are the network"))),
        h("div", {}, h("h2", {}, "Break the algorithm"), form));
}

function read(form) {
    const data = new FormData(form);
    const without = data.getAll("without").join(",");
    return { seed: data.get("seed"), clients: data.get("clients"), faults: data.get("faults"), ...(without && { without }) };
}

/** Runs many worlds and shows the shortest that breaks. */
async function find(form, found) {
    const world = read(form);
    found.textContent = "Searching…";
    try {
        const { seed } = await get(`api/worlds/search?${new URLSearchParams(world)}`);
        if (seed) {
            await go({ ...world, seed });
        } else {
            found.textContent = `Seeds 1 to ${LAST_SEED} all pass.`;
        }
    } catch (fault) {
        found.textContent = fault.message;
    }
}
