// What the pages ask of the server.
import { parseJson } from "./amounts.js";
import { $, h, show } from "./dom.js";
import { mask } from "./member/names.js";

const KEY = "key";
const LOOK_AGAIN_MS = 2000;
const SILENCE_MS = 6000;

/** What this server shows, and how its program is called: { file, bank, node, hasOwn, canJoin, hasClass, program, command }. */
export let about = {};

/** Asks for it, and from then on whether the server is there: a page that stands still looks as if it were alive. */
export async function learn() {
    about = await get("api/about");
    checkKey(about);
    setInterval(() => reach("api/about", { headers: keyHeader(), signal: AbortSignal.timeout(SILENCE_MS) })
        .then(answer => answer.json()).then(checkKey).catch(() => {}), LOOK_AGAIN_MS);
}

let isKeyStale = false;

/** The server names its command only to a page that has its key, and the key changes at every start. */
function checkKey({ command }) {
    isKeyStale = !command && sessionStorage.getItem(KEY) !== null;
    tellServer(true);
}

/** The address that the terminal prints has a key behind "#". It allows actions, and goes with each of them as a header,
 * never as a cookie: those are shared by all ports of a machine. */
export function keepKey() {
    const given = new URLSearchParams(location.hash.slice(1)).get(KEY);
    if (given) {
        sessionStorage.setItem(KEY, given);
        history.replaceState(null, "", location.pathname + location.search);
    }
}

export const canAct = () => sessionStorage.getItem(KEY) !== null && !isKeyStale;

/** Says on the whole page whether the server is there. */
function tellServer(isHere) {
    document.body.classList.toggle("lost", !isHere);
    const restarted = isKeyStale && [h("b", {}, "The server has restarted."),
        " To use the controls, open the new URL after “Web UI:” in its terminal."];
    show($("#lost"), isHere ? restarted : [h("b", {}, "Disconnected from the server."),
        " Start ", h("code", {}, about.command ?? `${about.program} ui`), " again, and the page will reconnect."]);
}

async function read(answer) {
    tellServer(true);
    if (answer.ok) {
        return answer;
    }
    const problem = await answer.json().catch(() => ({}));
    const words = problem.detail ?? `The server responded with status ${answer.status}.`;
    throw Object.assign(new Error(words[0].toUpperCase() + words.slice(1)), { status: answer.status });
}

const reach = (path, options) => fetch(path, options).then(read, () => {
    tellServer(false);
    throw new Error("The server is unreachable.");
});

/** For an event stream, which can send no header. */
export const keyQuery = () => sessionStorage.getItem(KEY) ? `&key=${encodeURIComponent(sessionStorage.getItem(KEY))}` : "";

const keyHeader = () => ({ "X-Blockchain-Key": sessionStorage.getItem(KEY) ?? "" });

/** Hides removed students in what comes from the ledger. A lesson's script may contain the same words. */
const shown = (path, value) => /^api\/(ledger|chains|statement|tamper|steps)/.test(path) ? mask(value) : value;

/** Asks for JSON. */
export const get = async path => shown(path, parseJson(await (await reach(path, { headers: keyHeader() })).text()));

/** Downloads a file. */
export const getFile = async path => (await reach(path, { headers: keyHeader() })).blob();

/** Asks for lines of JSON. */
export async function getLines(path) {
    const text = await (await reach(path, { headers: keyHeader() })).text();
    return text.split("\n").filter(line => line.length > 0).map(line => shown(path, JSON.parse(line)));
}

/** Sends JSON and returns the answer, undefined when it has none. */
export async function post(path, body = {}) {
    const headers = { "Content-Type": "application/json", ...keyHeader() };
    const answer = await reach(path, { method: "POST", headers, body: JSON.stringify(body) });
    const text = await answer.text();
    return text ? shown(path, parseJson(text)) : undefined;
}
