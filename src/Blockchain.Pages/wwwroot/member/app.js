// The account page: follows the client's state, and chooses the screen.
import { $, h, show } from "../dom.js";
import { accountsScreen } from "./accounts.js";
import { algorithmScreen } from "./algorithm.js";
import { allowancesScreen } from "./allowances.js";
import { bind, get, isBound, signIn } from "./api.js";
import { correctScreen, wardScreen } from "./approvals.js";
import { askedScreen } from "./asked.js";
import { classOver, classStopped, classWelcome } from "./class-join.js";
import { classScreen } from "./class-screen.js";
import { checkForEnd, followClass, lecture } from "./class.js";
import { deviceScreen } from "./device.js";
import { recoverDrafts } from "./drafts.js";
import { entryScreen } from "./entry.js";
import { endGlance, isGlanceShown, showGlance } from "./glance.js";
import { guardiansScreen } from "./guardians.js";
import { host } from "./host.js";
import { forget, recall, remember } from "./last-known.js";
import { listsScreen } from "./lists.js";
import { moreScreen, updateMenu, useClassMenu } from "./menu.js";
import { newKeyScreen, replacingScreen } from "./newkey.js";
import { openingScreen, progress, tellProgress } from "./opening.js";
import { overviewScreen } from "./overview.js";
import { owedScreen } from "./owed.js";
import { action, actions, failure, link, note, page, replace } from "./parts.js";
import { payScreen, resumePayScreen } from "./pay.js";
import { tellReadiness } from "./readiness.js";
import { isRequest } from "./request-link.js";
import { pasteRequestScreen } from "./request-pay.js";
import { keepRequest, keptRequest, mentionRequest, resumeRequest } from "./request-waiting.js";
import { requestScreen } from "./request.js";
import { reviewScreen } from "./review.js";
import { settingsScreen } from "./settings.js";
import { startScreen, welcome } from "./setup.js";
import { splitReviewScreen } from "./split-review.js";
import { splitScreen } from "./split.js";
import { statementScreen } from "./statement.js";
import { tellLost, tellState } from "./status.js";
import { recoveryScreen, stoppedScreen } from "./stopped.js";
import { isStorageBlocked } from "./storage.js";
import { forgetCanceling } from "./stored.js";
import { payoutScreen, withdrawScreen } from "./withdraw.js";

/**
 * @typedef {import("./types.js").State} State
 * @typedef {import("./types.js").Open} Open
 * @typedef {import("./types.js").Screen} Screen
 */

const POLL_MS = 1000;
const STARTING_POLL_MS = 200;
const TIMEOUT_MS = 8000;

/** @type {Map<string, (open: Open, ...parameters: string[]) => Screen | Promise<Screen>>} */
const SCREENS = new Map(Object.entries({
    pay: payScreen, review: reviewScreen, entry: entryScreen, statement: statementScreen, allowances: allowancesScreen,
    guardians: guardiansScreen, ward: wardScreen, correct: correctScreen, lists: listsScreen, settings: settingsScreen,
    start: startScreen, "new-key": newKeyScreen, owed: owedScreen, algorithm: algorithmScreen, more: moreScreen,
    accounts: accountsScreen, withdraw: withdrawScreen, request: requestScreen, "paste-request": pasteRequestScreen,
    split: splitScreen, shares: splitReviewScreen, asked: askedScreen,
    payout: payoutScreen,
}));

/** @type {State | null} */
let state = null;
/** @type {Screen | null} */
let screen = null;
/** What the screen was drawn for. */
let drawn = "";
let drawings = 0;
let polls = 0;
let isPolling = false;
/** Whether the answer to the poll in progress may be out of date when it arrives. */
let isOutdated = false;

const openAccount = () => !lecture.isOver && state?.running?.account && bind(state.running.account)
    ? /** @type {Open} */ (state.running) : null;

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
    return isReplacingKey ? replacingScreen(name) : openingScreen(name);
}

/** The screen while no account is open. @param {State} now */
function closed(now) {
    if (lecture.isOver) {
        return classOver();
    }
    if (now.stopped) {
        return (host.isClass && classStopped(now.stopped)) || stoppedScreen(now.stopped);
    }
    if (now.recovery) {
        return recoveryScreen(now.recovery);
    }
    if (now.running) {
        return unusable(now.running);
    }
    const accounts = now.accounts ?? [];
    return deviceScreen(accounts) ?? (host.isClass && !host.invitation?.includes("#claim:") ? classWelcome(accounts)
        : welcome(now, drawings === 1));
}

/** @param {State} now @returns {Promise<Screen>} */
async function choose(now) {
    const open = openAccount();
    if (!open) {
        const element = closed(now);
        if (now.accounts) {
            mentionRequest(element);
        }
        return { element };
    }
    if (host.isClass) {
        await followClass(() => drawn = "");
    }
    const [, name, ...parameters] = location.hash.split("/");
    try {
        return await (SCREENS.get(name) ?? (host.isClass && !name ? classScreen : overviewScreen))(open, ...parameters);
    } catch (error) {
        return {
            element: page("This cannot be shown", failure(error),
                actions(action("Try again", () => draw(now)), link("#/", "Back to overview"))),
        };
    }
}

/** Keeps the payment form that a tab showed while its client started. @returns {boolean} Whether there was one. */
function resumePayment() {
    const open = openAccount();
    const payment = endGlance(open);
    if (!open || !payment) {
        return false;
    }
    updateMenu(true);
    screen = resumePayScreen(payment);
    screen.update?.(open);
    return true;
}

/** Offers Pay while the client opens an account that was open here before.
 * @param {State} now @returns {boolean} Whether it does. */
function glanceWhileOpening({ running }) {
    const known = recall();
    if (!running || running.account || running.isReplacingKey || isBound() || known?.name !== running.name) {
        return false;
    }
    try {
        $("main").inert = false;
        showGlance(known, progress, () => openingScreen(running.name, true));
        return true;
    } catch (error) {
        // Another release may have stored it.
        console.warn(error);
        forget();
        return false;
    }
}

/** @param {State} now */
async function draw(now) {
    const own = ++drawings;
    screen = null;
    if (glanceWhileOpening(now) || resumePayment()) {
        return;
    }
    $("main").inert = true;
    const next = await choose(now);
    if (own === drawings) {
        const open = openAccount();
        $("main").inert = false;
        updateMenu(open !== null);
        screen = next;
        replace($("main"), next.element);
        scrollTo(0, 0);
        if (open) {
            next.update?.(open);
        }
    }
}

/** @param {State | Error} answer */
function pauseAfter(answer) {
    if (answer instanceof Error || !answer.running || answer.running.isCurrent) {
        return POLL_MS;
    }
    if (isOutdated) {
        return 0;
    }
    return answer.running.account === null ? STARTING_POLL_MS : POLL_MS;
}

async function refresh() {
    const [own, askedMs] = [++polls, Date.now()];

    // A tab's first screen does not wait for the bank.
    const isLocal = host.isTab && own === 1;
    const path = document.hidden ? "/page/state?hidden=true" : "/page/state";
    [isPolling, isOutdated] = [true, isLocal];
    /** @type {State | Error} */
    const answer = await get(isLocal ? "/page/state?local=true" : path, AbortSignal.timeout(TIMEOUT_MS))
        .catch(error => error);
    if (own !== polls) {
        return;
    }
    isPolling = false;
    setTimeout(() => own === polls && refresh(), pauseAfter(answer));
    if (answer instanceof Error) {
        document.body.classList.add("lost");
        if (!state && !isGlanceShown()) {
            show($("main"), page("My account"));
        }
        tellReadiness(null, openAccount(), askedMs);
        return tellLost(answer);
    }
    remember(answer);
    if (answer.accounts && isBound()) {
        return leaveAccount();
    }
    state = answer;
    document.body.classList.remove("lost");
    tellState(lecture.isOver ? { ...state, running: null, stopped: null } : state, askedMs);
    if (host.isClass && !state.accounts && !state.running?.isBankReachable) {
        checkForEnd();
    }
    if (state.running) {
        tellProgress(state.running);
    }
    tellReadiness(state, openAccount(), askedMs);
    await present(state);
}

/** Draws the screen for a state and the address, or updates the one that shows. @param {State} now */
async function present(now) {
    const open = openAccount();
    if (open) {
        forgetCanceling();
        resumeRequest();
    } else if (!now.running) {
        keepRequest();
    }
    const subject = JSON.stringify(open ? [open.publicKey, open.account.publicKey, location.hash]
        : [now.running?.name, !now.running?.account, now.running?.isReplacingKey, now.recovery, now.stopped,
            lecture.isOver, now.stopped && lecture.isLocked, keptRequest()]);
    if (subject !== drawn) {
        drawn = subject;
        await draw(now);
    } else if (open) {
        screen?.update?.(open);
    }
}

function onCurrent() {
    isOutdated = true;
    if (!isPolling && !state?.running?.isCurrent) {
        refresh();
    }
}

function navigate() {
    // A client that is catching up can be slow to answer, and these screens do not need it yet.
    if (state && openAccount() && (location.hash === "#/pay" || isRequest(location.hash))) {
        present(state);
    }
    signIn().then(refresh);
}

/** A tab imports this module while its client starts, and calls this afterward. */
export function start() {
    if (host.isClass) {
        useClassMenu();
        $("header").append(h("p", { class: "insecure" }, "This is play money, for a class."),
            h("a", { class: "question", href: "#/" }, "Answer the lecturer's question"));
    } else if (host.isInsecure) {
        $("header").append(h("p", { class: "insecure" }, "Not encrypted (plain HTTP). Not for real money."));
    }
    if (isStorageBlocked()) {
        replace($("main"), page("Allow site data for this page", note("plain", "Your browser blocks cookies and site "
            + `data for ${location.hostname}. This page needs site data so that it never makes a payment twice. Allow `
            + "it in the browser's settings, and then reload."), action("Reload", async () => location.reload())));
    } else {
        recoverDrafts().then(() => {
            addEventListener("hashchange", navigate);
            document.addEventListener("visibilitychange", refresh);
            host.onCurrent = onCurrent;
            navigate();
        });
    }
}

if (!host.isTab) {
    start();
}
