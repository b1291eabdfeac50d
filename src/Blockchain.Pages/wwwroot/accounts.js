// Who has what, and how it came about.
import { money, signed, sum } from "./amounts.js";
import { $, count, disc, h, show, tellStatus, tint } from "./dom.js";
import { balanceChart, topOfScale } from "./chart.js";
import { historyTable, owner } from "./entries.js";
import { flowsTable } from "./flows.js";
import { accountsOf } from "./ledger.js";
import { operationOf } from "./operations.js";
import { Processes, joiningForm, paymentForm } from "./processes.js";
import { get } from "./server.js";
import { statementPanel } from "./statement.js";

export const keys = [
    ["↑ ↓", "previous or next account"], ["Home End", "first or last account"], ["Enter", "go to its history"],
];

const LOOK_AGAIN_MS = 1500;
const SHOWN_CHANGES = 8;

const processes = new Processes();
let accounts = new Map();
let ledger = { blocks: [] };
let chosen = 1;
let isWhole = false;
const statement = statementPanel(() => accounts.get(chosen));

export async function open(main) {
    chosen = Number(new URLSearchParams(location.search).get("account") ?? 1);
    main.replaceChildren(
        h("div", { id: "story", class: "hero", "aria-live": "polite" }, h("p", {}, "The ledger is being read.")),
        h("div", { class: "split" },
            h("section", { "aria-label": "Accounts" },
                h("div", { id: "accounts", class: "rows", onkeydown: move }),
                h("div", { id: "joining" }), h("div", { id: "flows", class: "table", tabindex: 0 })),
            h("section", { id: "account", class: "card", "aria-label": "Account", tabindex: -1 },
                h("button", { id: "to-list", onclick: () => focusRow(chosen) }, "‹ All accounts"),
                h("div", { id: "summary" }), h("div", { id: "paying" }), h("p", { id: "notice", role: "status" }), h("div", { id: "history" }),
                statement.element)));
    processes.addEventListener("change", drawActions);
    processes.addEventListener("say", ({ detail }) => {
        $("#notice").className = detail.isBad ? "bad" : "";
        $("#notice").textContent = detail.text;
        refresh();
    });
    await refresh();
    if (new URLSearchParams(location.search).has("account") && accounts.has(chosen)) {
        reveal();
    }
    await processes.follow();
    setInterval(refresh, LOOK_AGAIN_MS);
    addEventListener("resize", draw);
}

async function refresh() {
    try {
        const next = await get("api/ledger");
        const isNew = next.blocks.length !== ledger.blocks.length;
        ledger = next;
        accounts = accountsOf(ledger.blocks, ledger.postings);
        const isFromBank = ledger.holder === 0;
        const note = ledger.note ? `; ${ledger.note}` : "";
        tellStatus(isFromBank ? "from the bank" : `from ${accounts.get(ledger.holder)?.name ?? "a client"}: the bank is gone${note}`, isFromBank ? "good" : "bad");
        if (isNew) {
            draw();
            drawActions();
        }
    } catch (fault) {
        tellStatus(ledger.blocks.length ? fault.message : "no ledger", "bad");
        if (ledger.blocks.length === 0) {
            show($("#story"), h("h1", {}, "There is no ledger to show."), h("p", {}, fault.message));
        }
    }
}

const name = id => accounts.get(id)?.name ?? `account ${id}`;
const highest = () => [...accounts.values()].flatMap(one => one.changes)
    .reduce((most, change) => Math.max(most, Number(change.balance)), 0);

function draw() {
    const all = [...accounts.values()];
    const total = sum(all.map(one => one.balance));
    const deposits = sum(all.map(one => one.deposit));
    const isRight = total === deposits;
    if (all.length === 0) {
        show($("#story"), h("h1", {}, "Nobody has an account yet."), h("p", {}, "A client gets one when it starts for the first time."));
        return;
    }
    show($("#story"),
        h("h1", { class: !isRight && "bad" }, `${money(total)} in ${count(all.length, "account")}.`),
        h("p", {}, isRight ? "This is the sum of all deposits, minus withdrawals: money moves, and none is made or lost."
            : `Deposits minus withdrawals are ${money(deposits)}. The difference is a fault.`));
    if (!accounts.has(chosen) && all.length > 0) {
        chosen = all[0].id;
    }
    const focused = document.activeElement?.dataset?.account;
    const most = highest();
    $("#accounts").replaceChildren(...all.map(account => drawRow(account, most)));
    focused && $(`[data-account="${focused}"]`)?.focus({ preventScroll: true });
    show($("#flows"), all.length > 1 && flowsTable(ledger.blocks, accounts));
    if (accounts.has(chosen)) {
        drawAccount(accounts.get(chosen), topOfScale(most));
        statement.refresh();
    }
}

/** Only the selected row is a tab stop, so that Tab leaves a long list at once. */
function drawRow(account, most) {
    const { id, displayName } = account;
    const { by, other, block } = account.changes.at(-1);
    const what = block.kind === "OPEN" ? "opened" : block.status === "ABORT" ? "ABORT"
        : block.setting ? "changed a setting" : block.kind === "IMPORT" ? "imported"
        : other === undefined ? `${by ? signed(by) : ""} ${operationOf(block, name)}`
        : `${signed(by)} ${by > 0 ? "from" : "to"} ${name(other)}`;
    const onclick = () => {
        choose(id);
        reveal();
    };
    const state = { "aria-pressed": id === chosen, tabindex: id === chosen ? 0 : -1 };
    return h("button", { class: `account ${tint(id)}`, "data-account": id, ...state, onclick },
        disc(id),
        h("span", { class: "names" }, h("b", {}, account.name), displayName && [" (", h("bdi", {}, displayName), ")"],
            h("small", {}, what)),
        balanceChart(account, ledger.blocks.length - 1, most, { width: 84, height: 34 }),
        h("b", { class: "sum" }, money(account.balance)));
}

function choose(id) {
    chosen = id;
    isWhole = false;
    history.replaceState(null, "", `?account=${id}`);
    draw();
    drawActions();
    $("#account").scrollTop = 0;
}

/** Beside the list, the account is always in view. In a narrow window it is below the list. */
function reveal() {
    if (getComputedStyle($("#account")).position !== "sticky") {
        $("#account").focus({ preventScroll: true });
        $("#account").scrollIntoView();
    }
}

const focusRow = id => $(`[data-account="${id}"]`).focus();

function move(event) {
    const ids = [...accounts.keys()];
    const place = ids.indexOf(chosen);
    const next = ids[{ ArrowDown: place + 1, ArrowUp: place - 1, Home: 0, End: ids.length - 1 }[event.key]];
    if (next) {
        event.preventDefault();
        choose(next);
        focusRow(next);
    } else if (event.key === "Enter") {
        event.preventDefault();
        $("#account").focus({ preventScroll: true });
        reveal();
    }
}

function drawAccount(account, most) {
    const width = Math.max(240, $("#summary").clientWidth);
    show($("#summary"),
        h("div", { class: "title" }, h("h2", {}, owner(account)), h("b", { class: "sum" }, money(account.balance))),
        balanceChart(account, ledger.blocks.length - 1, most, { width, height: 120, hasScale: true }));
    const changes = account.changes.toReversed();
    const shown = isWhole ? changes : changes.slice(0, SHOWN_CHANGES);
    show($("#history"), historyTable(shown, accounts),
        shown.length < changes.length && h("button", { onclick: showWhole }, `All ${changes.length}`));
}

/** The button disappears, so the focus moves to the first entry that it adds. */
function showWhole() {
    isWhole = true;
    draw();
    document.querySelectorAll("#history a")[SHOWN_CHANGES].focus();
}

/** Forms are drawn anew only when what can be done changes, so that nobody loses what is half typed. */
function drawActions() {
    const own = processes.find(chosen);
    const others = [...accounts.values()].filter(one => one.id !== chosen).map(one => ({ p: one.id, name: one.name }));
    const key = JSON.stringify([chosen, own, others, processes.all.length]);
    if ($("#paying").dataset.key === key) {
        return;
    }
    $("#paying").dataset.key = key;
    const isElsewhere = processes.all.length > 0 && !own;
    $("#paying").replaceChildren(own?.state === "Running" && others.length > 0
        ? paymentForm(own, others, payment => processes.act(own.name, "pay", payment))
        : isElsewhere ? h("p", { class: "soft" }, `${name(chosen)} runs elsewhere: only the holder of its key can pay from it.`) : "");
    $("#joining").replaceChildren(...processes.all.length ? [joiningForm(one => processes.act(one, "start"))] : []);
}
