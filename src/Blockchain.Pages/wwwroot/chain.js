// Who holds which block, and a lab in which blocks can be changed. What breaks is said by the verifier of the product.
import { $, count, disc, h, payment, show, tellStatus, tint, who } from "./dom.js";
import { operationOf } from "./operations.js";
import { get, post } from "./server.js";

export const keys = [["Click", "choose a transfer to tamper with"]];

const LOOK_AGAIN_MS = 2000;
const SHOWN = 40;
/** Of more holders only the numbers are shown. */
const MOST_NAMES = 7;
const POWERS = [
    ["Field", "Change a field", "An attacker edits the file."],
    ["Hashes", "Recompute the hashes", "The attacker also rehashes the chain."],
    ["Bank", "Be the bank", "An attacker with the bank's key omits the transfer."],
];

let blocks = [];
let judgement = { chains: [], partsAt: null };
let names = new Map([[0, "bank"]]);
let first = null;
let change = null;
let areViewsFolded = true;
/** What the table shows. Redrawing it without need would take the focus from its buttons. */
let drawn = "";

export async function open(main) {
    const wanted = new URLSearchParams(location.search).get("block");
    main.replaceChildren(
        h("div", { id: "story", class: "hero", "aria-live": "polite" }, h("p", {}, "Loading the replicas…")),
        h("div", { class: "split" },
            h("section", { "aria-label": "Blocks" }, foldSwitch(), h("div", { id: "pages" }), h("div", { id: "rows", class: "table", tabindex: 0 })),
            h("section", { id: "lab", class: "card", "aria-label": "Tamper lab" })));
    await refresh();
    const block = blocks[wanted] ?? blocks.findLast(one => one.status === "SUCCESS" && isEditable(one));
    if (wanted !== null) {
        first = Math.max(0, Math.min(blocks.length - SHOWN, Number(wanted) - SHOWN / 2));
    }
    draw();
    if (block && isEditable(block)) {
        choose(block.index);
    }
    setTimeout(poll, LOOK_AGAIN_MS);
}

async function poll() {
    const untampered = await refresh();
    const latest = blocks.findLast(one => one.kind === "TRANSFER" && one.status === "SUCCESS");
    if (change) {
        await judge(untampered);
    } else if (latest) {
        choose(latest.index);
    }
    draw();
    setTimeout(poll, LOOK_AGAIN_MS);
}

function foldSwitch() {
    const onchange = event => {
        areViewsFolded = event.target.checked;
        draw();
    };
    return h("label", { class: "rule" }, h("input", { type: "checkbox", checked: true, onchange }), h("span", {}, "Fold membership blocks"));
}

async function refresh() {
    try {
        const [ledger, judged] = await Promise.all([get("api/ledger"), get("api/chains")]);
        blocks = ledger.blocks;
        judgement = change ? judgement : judged;
        names = new Map([[0, "bank"], ...blocks.filter(one => one.kind === "OPEN").map(one => [one.account, one.name])]);
        const isBankGone = ledger.holder > 0;
        const copies = `${count(judged.chains.length, "replica")} of ${count(blocks.length, "block")}`;
        tellStatus(isBankGone ? `${copies}, bank down${ledger.note ? `; ${ledger.note}` : ""}` : copies, isBankGone ? "bad" : "good");
        return judged;
    } catch (fault) {
        tellStatus(blocks.length ? fault.message : "no ledger", "bad");
    }
}

function draw() {
    drawStory();
    const state = JSON.stringify([blocks.at(-1)?.hash, judgement, first, change?.index, areViewsFolded]);
    if (state !== drawn) {
        drawn = state;
        drawPages();
        drawBlocks();
    }
}

function drawStory() {
    const broken = judgement.chains.find(one => !one.holds);
    const [title, text] = change && (broken || judgement.partsAt !== null)
        ? caught(broken)
        : change?.power === "Bank" && judgement.chains.length > 0 ? tellOmission()
        : broken ? [`${names.get(broken.holder)}'s chain is invalid.`, broken.text]
            : judgement.partsAt !== null ? ["There are two ledgers.", `They diverge at block ${judgement.partsAt}.`]
                : judgement.chains.length === 1 ? ["There is only one replica.", "Each client keeps its own. They are compared here once clients join."]
                : blocks.length ? ["All replicas agree.", "Each block includes the previous block's hash, so any change alters every later hash."]
                    : ["There is no ledger to show.", "Start a bank and clients first."];
    show($("#story"), h("h1", {}, title), h("p", {}, text));
}

/** What has shown the change, by the verifier's first fault. */
function caught(broken) {
    if (!broken) {
        return ["The other replicas catch it.", "The altered chain is valid on its own, but it differs from everyone else's."];
    }
    if (change.power === "Field") {
        return ["The hash catches it.", "The block's contents no longer match its stored hash."];
    }
    const signer = names.get(blocks[change.index].client);
    return broken.fault === "BadSignature"
        ? ["The signature catches it.", `${signer} signed the amount, recipient and memo. Rehashing cannot forge that signature.`]
        : ["The replay catches it.", "Replaying the ledger with the altered block contradicts the recorded results."];
}

/** An omission that leaves the chain valid, and that no other replica contradicts. */
function tellOmission() {
    const witnesses = judgement.chains.filter(one => one.holder !== change.holder && one.hashes.length > change.index);
    return witnesses.length > 0
        ? ["The other replicas catch it.", `Without block ${change.index}, the chain is valid, and only seems to lag. But the others hold that block, `
            + "and the two histories diverge as soon as the bank appends another."]
        : ["No replica here can catch it.", `Without block ${change.index}, the chain is valid, and no other replica on this page has that block. `
            + "A client that has it would notice, but this page cannot read a browser tab's replica."];
}

function drawPages() {
    const from = first ?? Math.max(0, blocks.length - SHOWN);
    const go = to => () => {
        first = to === null ? null : Math.max(0, to);
        draw();
    };
    $("#pages").replaceChildren(...blocks.length > SHOWN ? [
        h("button", { disabled: from === 0, onclick: go(from - SHOWN) }, "Earlier"),
        h("button", { disabled: from + SHOWN >= blocks.length, onclick: go(from + SHOWN >= blocks.length - SHOWN ? null : from + SHOWN) }, "Later"),
        h("span", { class: "soft" }, `blocks ${from} to ${Math.min(blocks.length, from + SHOWN) - 1} of ${blocks.length}`)] : []);
}

function drawBlocks() {
    const from = first ?? Math.max(0, blocks.length - SHOWN);
    const { chains } = judgement;
    const table = h("table", { class: `chain-table ${chains.length > MOST_NAMES ? "many" : ""}` },
        h("thead", {}, h("tr", {}, ["Block", "Timestamp", "Contents"].map(head => h("th", { scope: "col" }, head)),
            chains.map(chain => h("th", { scope: "col", class: `holder ${chain.holds ? "" : "bad"}` }, who(chain.holder, names.get(chain.holder)))))),
        h("tbody", {}, fold(blocks.slice(from, from + SHOWN)).map(run => run.length > 1 ? drawFolded(run) : drawBlock(run[0]))));
    $("#rows").replaceChildren(...blocks.length ? [table] : []);
}

/** Groups runs of VIEW blocks. Joining alternates them with OPEN blocks, so those are part of a run. */
function fold(page) {
    const isMembership = block => block?.kind === "VIEW" || block?.kind === "OPEN";
    const runs = [];
    page.forEach((block, i) => areViewsFolded && isMembership(block) && isMembership(page[i - 1]) ? runs.at(-1).push(block) : runs.push([block]));
    return runs;
}

function drawFolded(run) {
    const opened = run.filter(block => block.kind === "OPEN").length;
    const words = `${count(run.length - opened, "view change")}${opened ? `, ${count(opened, "account")} opened` : ""}`;
    return h("tr", { class: "folded" }, h("td", {}, `${run[0].index}–${run.at(-1).index}`), h("td"),
        h("td", { class: "what soft" }, words), drawHashes(run.at(-1).index));
}

/** The form sends the memo that the page shows, so a hidden one would count as a change. */
const isEditable = block => block.kind === "TRANSFER" && !block.isMemoHidden;

function drawBlock(block) {
    const isChosen = change?.index === block.index;
    const isPayment = isEditable(block);
    const token = h("span", { class: `token ${tint(block.client)}` }, `${block.clock},${block.client}`);
    return h("tr", { class: isChosen ? "chosen" : isPayment ? "payment" : "", onclick: () => isPayment && choose(block.index) },
        h("td", {}, isPayment ? h("button", { class: "quiet", "aria-label": `Change block ${block.index}` }, String(block.index)) : String(block.index)),
        h("td", {}, token), h("td", { class: "what" }, describe(block)), drawHashes(block.index));
}

const nameOf = id => names.get(id) ?? `account ${id}`;

function describe(block) {
    if (block.kind === "OPEN") {
        return h("span", { class: "soft" }, `${block.name} opens account ${block.account} with ${block.amount}`);
    }
    if (block.kind === "KEY") {
        return h("span", { class: "soft" }, `${names.get(block.account)} rotates its key`);
    }
    if (block.kind === "VIEW") {
        const members = block.members.length ? `members ${block.members.join(" ")}` : "no members";
        return h("span", { class: "soft" }, block.index === 0 ? "genesis block" : `view ${block.epoch}, ${members}`);
    }
    if (block.kind === "LIMIT" || block.kind === "CLOSE" || block.kind === "IMPORT" || block.setting) {
        return h("span", { class: "soft setting" },
            `${names.get(block.account ?? block.from)}: ${operationOf(block, nameOf)}`,
            block.status === "ABORT" && h("em", {}, " ABORT"));
    }
    const isAborted = block.status === "ABORT";
    return h("span", { class: `parties ${isAborted ? "aborted" : ""}` }, payment(block.from ?? 0, block.to ?? block.account, block.amount),
        h("span", { class: "soft" }, [operationOf(block, nameOf), block.memo].filter(Boolean).join(": ")),
        isAborted && h("em", {}, "ABORT"));
}

/** Neighbours with the same hash are one cell; a hash that differs from the chain that most hold is red. */
function drawHashes(index) {
    const isOmitted = holder => change?.power === "Bank" && change.holder === holder && change.index === index;
    const hashes = judgement.chains.map(chain => chain.hashes[index] ?? (isOmitted(chain.holder) ? "omitted" : ""));
    const usual = blocks[index].hash.slice(0, 8);
    const cells = [];
    hashes.forEach((hash, i) => {
        if (i > 0 && hash === hashes[i - 1]) {
            cells.at(-1).holders.push(judgement.chains[i].holder);
        } else {
            cells.push({ hash, holders: [judgement.chains[i].holder] });
        }
    });
    return cells.map(({ hash, holders }) => h("td", { colspan: holders.length, class: "hash" }, holders.map(p => disc(p, "small")),
        h("code", { class: hash === "" ? "missing" : hash === usual ? "" : "odd" }, hash || "–")));
}

function choose(index) {
    const block = blocks[index];
    const holder = change?.holder ?? judgement.chains.find(one => one.holder > 0)?.holder ?? 0;
    change = { holder, index, to: block.to, amount: block.amount, memo: block.memo, power: change?.power ?? "Field" };
    history.replaceState(null, "", `?block=${index}`);
    drawLab();
    judge();
}

function drawLab() {
    const block = blocks[change.index];
    const pick = (name, values) => h("select", { name }, values.map(([value, words]) => h("option", { value, selected: value === change[name] }, words)));
    const accounts = [...names].filter(([id]) => id > 0 || block.withdrawal);
    const holders = judgement.chains.map(chain => [chain.holder, names.get(chain.holder)]);
    const form = h("form", { oninput: () => { read(form); judge(); }, onsubmit: event => event.preventDefault() },
        h("fieldset", { class: "powers" }, h("legend", {}, `Change block ${change.index} in a temporary copy. Nothing is saved.`),
            POWERS.map(([power, title, whom]) => h("label", {},
                h("input", { type: "radio", name: "power", value: power, checked: power === change.power }),
                h("span", {}, h("b", {}, title), h("small", {}, whom))))),
        h("div", { class: "fields" },
            h("label", {}, h("span", {}, "Replica"), pick("holder", holders)),
            h("label", {}, h("span", {}, `${names.get(block.from)} pays`), pick("to", accounts)),
            h("label", {}, h("span", {}, "Amount"), h("input", { name: "amount", value: change.amount, inputmode: "decimal", autocomplete: "off" })),
            h("label", { class: "memo" }, h("span", {}, "Memo"), h("input", { name: "memo", value: change.memo, maxlength: 70, autocomplete: "off" }))));
    $("#lab").replaceChildren(h("h2", {}, "Tamper lab"), form, h("div", { id: "verdict", "aria-live": "polite" }));
}

function read(form) {
    const data = Object.fromEntries(new FormData(form));
    change = { ...change, ...data, holder: Number(data.holder), to: Number(data.to) };
}

/** @param untampered The latest verdict without the change, shown while the form is invalid. */
async function judge(untampered) {
    const asked = change;
    try {
        const judged = await post("api/tamper", asked);
        if (asked === change) {
            const holders = judged.chains.map(one => one.holder);
            const isSame = holders.join() === judgement.chains.map(one => one.holder).join();
            judgement = judged;
            if (holders.length > 0 && !holders.includes(change.holder)) {
                // The replica's process has stopped, so the change applies to nothing.
                change = { ...change, holder: holders[0] };
                drawLab();
                return judge();
            }
            isSame || drawLab();
            draw();
            drawVerdict();
        }
    } catch (fault) {
        judgement = untampered ?? judgement;
        show($("#verdict"), h("p", { class: "bad" }, fault.message));
    }
}

function drawVerdict() {
    const rows = judgement.chains.map(chain => h("li", { class: !chain.holds && "bad" },
        who(chain.holder, names.get(chain.holder)), h("span", {}, chain.text)));
    const lengths = new Set(judgement.chains.map(chain => chain.hashes.length));
    const parting = judgement.partsAt !== null ? `The replicas diverge at block ${judgement.partsAt}.`
        : lengths.size > 1 ? `The replicas have different lengths, and share the first ${count(Math.min(...lengths), "block")}.`
            : judgement.chains.length > 1 ? "All replicas agree." : "There is no other replica to compare.";
    show($("#verdict"), h("h3", {}, "Result of 'blockchain verify'"), h("ul", {}, rows), h("p", {}, parting));
}
