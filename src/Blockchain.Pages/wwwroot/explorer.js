// A page for each block, transaction, address and election of the open network, and the rich list.
import { coinUnits, coins, formatCoins, sum } from "./amounts.js";
import { $, count, h, show } from "./dom.js";
import { get } from "./server.js";

const SHORT = 16;

const link = (kind, id, words = `${id.slice(0, SHORT)}…`) => h("a", { href: `work?${kind}=${encodeURIComponent(id)}`, title: id }, h("code", {}, words));
const fields = rows => h("dl", { class: "fields-of" }, rows.filter(([, value]) => value !== undefined && value !== null).map(([name, value]) => [h("dt", {}, name), h("dd", {}, value)]));
const table = (title, heads, rows) => h("table", {}, h("caption", {}, title),
    h("thead", {}, h("tr", {}, heads.map(head => h("th", { scope: "col" }, head)))),
    h("tbody", {}, rows.map(row => h("tr", {}, row.map(cell => h("td", {}, cell))))));

/** Whether an output returns to a payer. A transfer to oneself has no change. @param {any} transaction @param {any} output */
function isChange({ inputs, outputs }, output) {
    const isPayer = one => inputs?.some(input => input.address === one.address);
    return isPayer(output) && !outputs.every(isPayer);
}

/** What a transaction pays, without its change; empty if it has no outputs. @param {any} transaction */
function paid(transaction) {
    const outputs = (transaction.outputs ?? []).filter(one => !isChange(transaction, one));
    return outputs.length > 0 ? formatCoins(sum(outputs.map(one => coinUnits(one.value)))) : "";
}

/** The page for a search: a height, an address, a whole or short ID, or else an election's name. @param {string} text */
function kindOf(text) {
    const kinds = { block: /^\d{1,7}$/, address: /^0x/, transaction: /^(\.\.)?[0-9a-f]{8,}$/i };
    return Object.keys(kinds).find(kind => kinds[kind].test(text)) ?? "election";
}

/** The field in which one types what to look for. */
export function find() {
    const look = event => {
        event.preventDefault();

        // These pages show a short ID with an ellipsis.
        const text = new FormData(event.target).get("what").trim().replace(/^([0-9a-f]{8,})…$/i, "$1");
        location.assign(`work?${kindOf(text)}=${encodeURIComponent(text)}`);
    };
    return h("form", { class: "find", onsubmit: look },
        h("a", { href: "work?overview" }, "Rich list and elections"),
        h("input", { name: "what", required: true, "aria-label": "Block, transaction or address", placeholder: "Block, transaction or address", autocomplete: "off" }),
        h("button", {}, "Find"));
}

/** Shows what the address of the page names. */
export async function openPage(main, query) {
    const [kind, id] = query.entries().next().value;
    main.replaceChildren(h("p", { class: "back" }, h("a", { href: "work" }, "All blocks"), find()),
        h("div", { id: "story", class: "hero" }), h("section", { id: "page", class: "card", "aria-label": "Details" }));
    const pages = { block: showBlock, transaction: showTransaction, address: showAddress, election: showElection, overview: showOverview };
    try {
        await (pages[kind] ?? showBlock)(id);
    } catch (fault) {
        tell("Not found.", h("span", { class: "bad" }, fault.message));
        $("#page").remove();
    }
}

const tell = (head, ...rest) => show($("#story"), h("h1", {}, head), h("p", {}, rest));
const ask = (kind, id) => get(`api/nodes/${kind}/${encodeURIComponent(id)}`);

async function showBlock(id) {
    const { block, confirmations, lostTo } = await ask("blocks", id);
    const { header, transactions, transactionCount } = block;
    const depth = confirmations === 1 ? "It is the tip of the chain." : `It is on the chain, with ${confirmations} confirmations.`;
    tell(`Block ${header.height}`, ...lostTo
        ? [h("span", { class: "bad" }, "This block is stale. "), "It was replaced by ", link("block", lostTo), "."]
        : [confirmations ? depth : "This block is not on the chain."]);
    show($("#page"),
        fields([
            ["hash", h("code", {}, header.hash)],
            ["previous block", header.height ? link("block", header.previousHash) : "none (genesis block)"],
            ["mined by", transactions[0].outputs[0] && link("address", transactions[0].outputs[0].address)],
            ["reward", coins(block.reward)],
            ["time", new Date(header.time * 1000).toLocaleString()],
            ["nonce", String(header.nonce)],
            ["size", `${block.size} bytes`],
        ]),
        table(transactionCount > transactions.length ? `The first ${transactions.length} of ${transactionCount} transactions` : "Transactions",
            ["Transaction", "Kind", "Amount"], transactions.map(one => [link("transaction", one.txid), one.kind, paid(one)])));
}

async function showTransaction(id) {
    const found = await ask("transactions", id).catch(async fault => {
        // A hash may also be that of a block.
        await showBlock(id).catch(() => Promise.reject(fault));
    });
    if (!found) {
        return;
    }
    const { transaction, status, confirmations, blockHash, height } = found;
    const titles = { coinbase: "Reward", payment: "Payment", message: "Message", election: "Election", ballot: "Ballot" };
    const block = blockHash && link("block", blockHash, `block ${height}`);
    const value = paid(transaction) && ` of ${paid(transaction)}`;
    tell(`${titles[transaction.kind] ?? transaction.kind}${value}`, ...{
        pending: ["It is in the mempool."],
        confirmed: ["It is in ", block, `, ${confirmations === 1 ? "the tip of the chain" : `with ${confirmations} confirmations`}.`],
        lost: [h("span", { class: "bad" }, "It is not on the chain. "), "Only ", block, " included it, and that block is stale."],
    }[status]);
    show($("#page"),
        fields([
            ["transaction", h("code", {}, transaction.txid)], ["fee", transaction.fee === null ? null : coins(transaction.fee)],
            ["text", transaction.text], ["election", transaction.election && link("election", transaction.election, transaction.election)], ["voter", transaction.voter], ["choice", transaction.choice],
        ]),
        transaction.inputs?.length > 0 && table("Spends", ["From", "Output of"], transaction.inputs.map(one => [link("address", one.address), link("transaction", one.txid)])),
        transaction.outputs?.length > 0 && table("Pays", ["To", "Amount"], transaction.outputs.map(one => [link("address", one.address), `${coins(one.value)}${isChange(transaction, one) ? " (change)" : ""}`])));
}

async function showAddress(id) {
    const { address, balance, spendable, entries, next } = await ask("addresses", id);
    tell(`${coins(balance)} at this address`,
        coinUnits(spendable) === coinUnits(balance) ? "" : `Of this, ${coins(spendable)} can be spent now.`);
    show($("#page"), fields([["address", h("code", {}, address)]]),
        entries.length > 0 && table(next ? `The first ${entries.length} transactions` : "Transactions", ["Block", "Received", "Sent", "Transaction"], entries.map(one => [
            link("block", String(one.height), String(one.height)), coinUnits(one.received) ? coins(one.received) : "",
            coinUnits(one.sent) ? coins(one.sent) : "", link("transaction", one.txid)])));
}

/** @param {string} id The election's name. */
async function showElection(id) {
    const { name, txid, rollSize, ballots, pending, tally, height } = await get(`api/nodes/election?name=${encodeURIComponent(id)}`);
    tell(`Election ${name}`, `${count(ballots, "ballot")} up to block ${height}${pending ? `, and ${pending} in the mempool` : ""}.`);
    show($("#page"),
        fields([["opened by", txid ? link("transaction", txid) : "nobody"], ["roll", rollSize ? count(rollSize, "voter") : "none: anyone may vote"]]),
        tally.length > 0 && table("Tally", ["Choice", "Votes"], tally.map(one => [one.choice, String(one.votes)])));
}

async function showOverview() {
    const { name, height, supply, richList, elections } = await get("api/nodes/info");
    tell(`Network ${name}`, `${coins(supply)} coins exist at block ${height}.`);
    show($("#page"),
        table("Rich list", ["Address", "Balance"], richList.map(one => [link("address", one.address), coins(one.balance)])),
        elections?.length > 0 && table("Elections", ["Name"], elections.map(one => [link("election", one, one)])));
}
