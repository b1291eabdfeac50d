// The account page: follows the client's state, and chooses the screen.
import { $, h, show, tellStatus } from "../dom.js";
import { allowancesScreen } from "./allowances.js";
import { Failure, bind, explainOutage, get, isBound, signIn } from "./api.js";
import { correctScreen, wardScreen } from "./approvals.js";
import { entryScreen } from "./entry.js";
import { guardiansScreen } from "./guardians.js";
import { host } from "./host.js";
import { listsScreen } from "./lists.js";
import { newKeyScreen, replacingScreen } from "./newkey.js";
import { openingScreen, tellProgress } from "./opening.js";
import { overviewScreen } from "./overview.js";
import { owedScreen } from "./owed.js";
import { action, actions, failure, link, note, page, replace } from "./parts.js";
import { payScreen } from "./pay.js";
import { reviewScreen } from "./review.js";
import { settingsScreen } from "./settings.js";
import { startScreen, welcome } from "./setup.js";
import { statementScreen } from "./statement.js";
import { recoveryScreen, stoppedScreen } from "./stopped.js";
import { isStorageBlocked } from "./storage.js";
import { here, onHere, runner, sentence } from "./words.js";

/**
 * @typedef {import("./types.js").State} State
 * @typedef {import("./types.js").Open} Open
 * @typedef {import("./types.js").Screen} Screen
 */

const POLL_MS = 1000;
const STARTING_POLL_MS = 200;
const TIMEOUT_MS = 8000;

/** A link to the bank that is down for less than this is just connecting. */
const CONNECTING_MS = 3000;

/** @type {Map<string, (open: Open, ...parameters: string[]) => Screen | Promise<Screen>>} */
const SCREENS = new Map(Object.entries({
    pay: payScreen, review: reviewScreen, entry: entryScreen, statement: statementScreen, allowances: allowancesScreen,
    guardians: guardiansScreen, ward: wardScreen, correct: correctScreen, lists: listsScreen, settings: settingsScreen,
    start: startScreen, "new-key": newKeyScreen, owed: owedScreen,
}));

/** @type {State | null} */
let state = null;
/** @type {Screen | null} */
let screen = null;
/** What the screen was drawn for. */
let drawn = "";
let drawings = 0;
let polls = 0;
let reachableMs = performance.now();

const openAccount = () =>
    state?.running?.account && bind(state.running.account) ? /** @type {Open} */ (state.running) : null;

/** A reload ends whatever the tab was doing for its account, and frees it for another. */
async function leaveAccount() {
    history.replaceState(null, "", "#/");
    location.reload();
}

/** The screen of a client that this tab cannot use. @param {import("./types.js").Running} running */
function unusable({ name, account, isReplacingKey }) {
    if (account) {
        return page("Another account is open", note("plain", `The open account is now ${name}. Nothing that you `
            + "entered in this tab is carried out for that account. If you had just confirmed something, open your "
            + "earlier account again to see whether it went through."), action(`Continue as ${name}`, leaveAccount));
    }
    return isReplacingKey ? replacingScreen() : openingScreen();
}

/** @param {string} [title] @param {string} [advice] */
const banner = (title, advice) => show($("#lost"), title && [h("b", {}, title), " ", advice]);

/** The banner for a bank that answers but has stopped. @param {import("./types.js").Running | null} running */
function outageOf(running) {
    if (running?.isBankRestoring) {
        return ["The bank is being restored.", `Keep ${runner()} open: the bank may need the records ${onHere()}. `
            + "Until it has finished, your balance may be out of date, and payments have to wait."];
    }

    return running?.isBankAlarmed ? ["ALARM: the bank has stopped.", "A member holds records that its ledger "
        + "contradicts. Your balance may be wrong, and payments have to wait. Tell your treasurer."] : null;
}

/** @param {import("./types.js").Running | null} running */
function tellBank(running) {
    const outage = outageOf(running);
    explainOutage(outage?.join(" "));
    if (outage) {
        reachableMs = performance.now();
        banner(outage[0], outage[1]);
        tellStatus(`Verified ${running?.verified.toLocaleString()} records. Waiting for the bank.`, "bad");
        return;
    }

    reachableMs = !running || running.isBankReachable ? performance.now() : reachableMs;
    const isDown = performance.now() - reachableMs > CONNECTING_MS;
    const cause = running?.trouble ? ` Details: ${sentence(running.trouble)}` : "";
    if (isDown) {
        const pending = running?.account?.pendingCount
            ? " Your pending payments are saved, so do not pay them another way." : "";
        banner("The bank cannot be reached.", "This page may be out of date. Wait until the bank is back to make payments."
            + `${pending} Check your internet connection, then tell your treasurer.${cause}`);
    } else if (running?.isBankReachable && cause) {
        banner("The bank is not accepting payments.", `Pending ones are kept. If this lasts, tell your treasurer.${cause}`);
    } else {
        banner();
    }
    const records = `${running?.verified.toLocaleString()} records`;
    const isCurrent = running?.isCurrent && running.isBankReachable;
    tellStatus(!running ? ""
        : isCurrent ? `Up to date. All ${records} verified by ${here()}.`
        : `Verified ${records}. ${isDown ? "Cannot fetch" : "Looking for"} newer ones.`,
    isDown ? "bad" : isCurrent ? "good" : "");
}

/** @param {State} now @returns {Promise<Screen>} */
async function choose(now) {
    const open = openAccount();
    if (!open) {
        return {
            element: now.stopped ? stoppedScreen(now.stopped)
            : now.recovery ? recoveryScreen(now.recovery)
            : now.running ? unusable(now.running)
            : welcome(now, drawings === 1),
        };
    }
    const [, name, ...parameters] = location.hash.split("/");
    try {
        return await (SCREENS.get(name) ?? overviewScreen)(open, ...parameters);
    } catch (error) {
        return {
            element: page("This cannot be shown", failure(error),
                actions(action("Try again", () => draw(now)), link("#/", "Back to overview"))),
        };
    }
}

/** @param {State} now */
async function draw(now) {
    const own = ++drawings;
    screen = null;
    $("main").inert = true;
    const next = await choose(now);
    if (own === drawings) {
        const open = openAccount();
        $("main").inert = false;
        $("nav").hidden = !open;
        for (const each of document.querySelectorAll("nav a")) {
            const isCurrent = each.getAttribute("href") === `#/${location.hash.split("/")[1] ?? ""}`;
            each.ariaCurrent = isCurrent ? "page" : null;
        }
        screen = next;
        replace($("main"), next.element);
        scrollTo(0, 0);
        if (open) {
            next.update?.(open);
        }
    }
}

/** @param {unknown} error */
function tellLost(error) {
    const safe = "Payments that you have confirmed are never made twice.";
    if (host.isTab) {
        banner("This page is not responding.", `If this lasts, reload it. ${safe}`);
    } else if (error instanceof Failure && error.status === 401) {
        banner("This page needs a new link.", "Start the program again, or open the address that its window shows.");
    } else {
        banner("The program is not running.", `Start it again to continue. ${safe}`);
    }
    tellStatus("");
    document.body.classList.add("lost");
    reachableMs = performance.now();
    if (!state) {
        show($("main"), page("My account"));
    }
}

async function refresh() {
    const own = ++polls;
    const path = document.hidden ? "/page/state?hidden=true" : "/page/state";
    /** @type {State | Error} */
    const answer = await get(path, AbortSignal.timeout(TIMEOUT_MS)).catch(error => error);
    if (own !== polls) {
        return;
    }
    const isStarting = !(answer instanceof Error) && answer.running?.account === null;
    setTimeout(() => own === polls && refresh(), isStarting ? STARTING_POLL_MS : POLL_MS);
    if (answer instanceof Error) {
        return tellLost(answer);
    }
    if (answer.accounts && isBound()) {
        return leaveAccount();
    }
    state = answer;
    document.body.classList.remove("lost");
    tellBank(state.running);
    if (state.running) {
        tellProgress(state.running);
    }
    const open = openAccount();
    const subject = JSON.stringify(open ? [open.publicKey, open.account.publicKey, location.hash]
        : [state.running?.name, !state.running?.account, state.running?.isReplacingKey, state.recovery, state.stopped]);
    if (subject !== drawn) {
        drawn = subject;
        await draw(state);
    } else if (open) {
        screen?.update?.(open);
    }
}

const navigate = () => signIn().then(refresh);

if (host.isInsecure) {
    $("header").append(h("p", { class: "insecure" }, "Not encrypted (plain HTTP). Do not use it for real money."));
}
if (isStorageBlocked()) {
    replace($("main"), page("Allow site data for this page", note("plain", "Your browser blocks cookies and site data "
        + `for ${location.hostname}. This page needs site data so that it never makes a payment twice. Allow it in the `
        + "browser's settings, and then reload."), action("Reload", async () => location.reload())));
} else {
    addEventListener("hashchange", navigate);
    document.addEventListener("visibilitychange", refresh);
    navigate();
}
