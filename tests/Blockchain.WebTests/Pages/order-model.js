// A seeded run of the page's orders, drafts, status and store, against a model of the client and the bank.
import { followOrder } from "/member/order.js";
import { draftFor, find, recoverDrafts } from "/member/drafts.js";
import { addEvidence, healthOf } from "/member/health.js";
import { host } from "/member/host.js";
import { Store } from "/tab/store.js";

const STEPS = 120;
const MAX_STALE_MS = 5000;

// Everything but IndexedDB then finishes within one task, so a seed always gives the same run.
globalThis.Response = class {
    constructor(content) {
        this.json = async () => JSON.parse(await content.text());
    }
};

const nextTask = () => new Promise(resolve => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = resolve;
    port2.postMessage(null);
});

let connection;
const transaction = IDBDatabase.prototype.transaction;
IDBDatabase.prototype.transaction = function (...parameters) {
    connection = this.name.startsWith("bank-") ? this : connection;
    return transaction.apply(this, parameters);
};

function expect(condition, message) {
    if (!condition) {
        throw new Error(message);
    }
}

class Run {
    blocks = [];
    client = { intents: [], synced: 0 };
    requests = [];
    nowMs = 0;
    purpose = 0;
    faults = [];
    canceled = new Set();

    constructor(seed, seen) {
        Object.assign(this, { seed, seen, state: seed * 2654435761 % 2 ** 32 || 1 });
        host.fetch = (path, options) => new Promise((resolve, reject) => {
            if (options.method === "DELETE") {
                this.canceled.add(path.split("/")[2]);
            }
            this.requests.push({ url: new URL(path, location.href), options, resolve, reject });
        });
    }

    random(below) {
        this.state ^= this.state << 13;
        this.state ^= this.state >>> 17;
        this.state ^= this.state << 5;
        return (this.state >>> 0) % below;
    }

    isPaid = key => this.blocks.some(block => block.key === key);

    commit = () => this.store.write(new Map([["0:client", new TextEncoder().encode(JSON.stringify(this.client))]]));

    async start() {
        this.store = await Store.open(`bank-${this.seed}`, error => this.faults.push(`storage ${error.reason}`));
        const file = (await this.store.take()).get("client");
        this.client = file
            ? JSON.parse(new TextDecoder().decode(file.buffer.subarray(0, file.size)))
            : { intents: [], synced: 0 };
        await recoverDrafts();
        this.poll();
    }

    async reload() {
        const key = this.screen?.key;
        this.leave();
        this.requests.splice(0).forEach(request => request.reject(new Error("reloaded")));
        this.store.failure = new Error("reloaded");
        connection.close();
        await nextTask();
        await this.start();
        this.follow(this.random(4) > 0 && find(this.open.account, key));
    }

    /** The client's record of a key, as the API gives it. */
    record(key) {
        if (this.blocks.slice(0, this.client.synced).some(block => block.key === key)) {
            return { id: key, status: "SUCCESS" };
        }
        return this.client.intents.some(intent => intent.key === key) ? { id: key, status: "PENDING" } : null;
    }

    async execute({ url, options: { method, body } }) {
        if (url.pathname === "/page/state") {
            return [200, { running: { isCurrent: this.client.synced === this.blocks.length } }];
        }
        if (url.pathname === "/page/entries") {
            const entries = this.blocks.slice(0, this.client.synced)
                .map(({ amount }) => ({ other: { name: "bob" }, amount: `-${amount}`, unixMs: Date.now() }));
            return [200, { entries, next: null }];
        }
        const order = JSON.parse(body ?? "{}");
        const key = order.key ?? url.searchParams.get("key") ?? url.pathname.split("/")[2];
        const known = this.record(key);
        if (method === "DELETE") {
            if (known?.status !== "PENDING" || this.isPaid(key)) {
                return [409, {}];
            }
            this.client.intents = this.client.intents.filter(intent => intent.key !== key);
            await this.commit();
            return [200, { id: key, status: "CANCELLED" }];
        }
        if (method !== "POST") {
            return known ? [200, known] : [404, {}];
        }
        if (known || order.dryRun) {
            return [200, known ? { ...known, replayed: true } : { status: "READY" }];
        }
        this.client.intents.push(order);
        if (this.random(5) === 0) {
            // The request reaches the bank, and the tab dies before it is stored.
            this.book();
            return this.reload().then(() => null);
        }
        await this.commit();
        return [200, this.record(key)];
    }

    async answer(isLost) {
        const [request] = this.requests;
        const result = request && (!isLost || this.random(2) === 0) && await this.execute(request);
        if (!request || result === null) {
            return;
        }
        this.requests.shift();
        if (isLost) {
            return request.reject(new Error("lost"));
        }
        const [status, body] = result;
        request.resolve({ status, ok: status === 200, blob: async () => ({ text: async () => JSON.stringify(body) }) });
    }

    book() {
        for (const { key, amount } of this.client.intents.filter(intent => !this.isPaid(intent.key))) {
            expect(!this.blocks.some(block => block.amount === amount), `order ${amount} is paid twice`);
            this.blocks.push({ key, amount, atMs: this.nowMs });
        }
    }

    async download() {
        if (!this.failsDownloads) {
            const intents = this.client.intents.filter(intent => !this.isPaid(intent.key));
            this.client = { intents, synced: this.blocks.length };
            await this.commit();
        }
    }

    poll() {
        const pending = this.client.intents.map(({ key }) => ({ id: key }));
        const { synced } = this.client;
        this.open = {
            account: { ledger: `${this.seed}`, owner: { name: "ann" }, pending, held: [] },
            verified: synced, isCurrent: synced === this.blocks.length, isBankReachable: true,
        };
        this.evidence = addEvidence(this.evidence, { running: this.open }, this.nowMs);
        this.screen?.order.update(this.open);
    }

    /** The member enters the same order again, until the page shows it as paid, or warns that it has been. */
    async enter() {
        this.leave();
        const order = { route: "/transfers", payee: "bob", body: { amount: `${this.purpose}` } };
        const entered = draftFor(this.open, order);
        await nextTask();
        while (this.requests.length > 0) {
            await this.answer(false);
            await nextTask();
        }
        this.follow(await entered.catch(() => null));
    }

    follow(draft) {
        if (draft) {
            const screen = this.screen = { key: draft.key };
            screen.order = followOrder(this.open, draft, state => this.see(state), () => this.screen === screen);
        }
    }

    leave() {
        this.screen = null;
    }

    see({ draft: { key, sentMs }, view }) {
        const name = [view.name, view.payment?.status, view.isUnsure && "unsure"].filter(Boolean).join(" ");
        const willBePaid = this.isPaid(key) || this.client.intents.some(intent => intent.key === key);
        const isFalse = {
            "finished SUCCESS": !this.isPaid(key),
            "finished CANCELLED": willBePaid || !this.canceled.has(key),
            "finished LOST": willBePaid,
            "review READY": sentMs !== undefined && willBePaid,
            "refused": willBePaid,
        }[name];
        this.seen.add(name);
        Object.assign(this.screen, { view: view.name, isWarned: view.isUnsure && sentMs === undefined });
        if (name === "finished SUCCESS" || view.twin) {
            this.purpose++;
            this.leave();
        }
        if (isFalse) {
            this.faults.push(`the page shows "${name}"`);
        }
    }

    /** The member waits while the page cannot tell whether this was paid already. */
    async confirm() {
        if (this.screen?.isWarned) {
            return;
        }
        const before = this.requests.length;
        const wasReview = this.screen?.view === "review";
        await this.screen?.order.confirm();
        while (wasReview && this.screen?.view === "sending" && this.requests.length === before) {
            await nextTask();
        }
    }

    /** Each step with its weight. */
    steps = [
        [24, () => this.answer(false)],
        [4, () => this.answer(true)],
        [10, () => this.poll()],
        [8, () => this.confirm()],
        [5, () => ["finished", "discarded", "failed", undefined].includes(this.screen?.view) && this.enter()],
        [1, () => this.enter()],
        [1, () => this.screen?.order.discard()],
        [2, () => this.screen?.order.cancel()],
        [4, () => this.book()],
        [1, () => this.blocks.push({ atMs: this.nowMs })],
        [5, () => this.download()],
        [2, () => this.failsDownloads = !this.failsDownloads],
        [2, () => this.nowMs += this.random(8000)],
        [2, () => this.reload()],
        [2, () => connection.close()],

        // The account is restored from its recovery text, which has no chain and no pending payments.
        [2, () => this.store.write(new Map([["0:client", null]])).then(() => this.reload())],
    ].flatMap(([weight, step]) => Array(weight).fill(step));

    check() {
        const oldest = this.blocks[this.evidence.state.running.verified];
        const health = healthOf(this.evidence, this.nowMs);
        this.seen.add(health);
        expect(health !== "current" || !oldest || this.nowMs - oldest.atMs <= MAX_STALE_MS, "it is not up to date");
        expect(this.faults.length === 0, this.faults.join());
    }
}

/** @returns The names of the views and statuses that the runs have reached. */
export async function runSeeds(count) {
    const seen = new Set();
    for (let seed = 1; seed <= count; seed++) {
        localStorage.clear();
        await new Promise(resolve => indexedDB.deleteDatabase("sent-drafts").onsuccess = resolve);
        const run = new Run(seed, seen);
        await run.start();
        for (let step = 0; step < STEPS; step++) {
            try {
                await run.steps[run.random(run.steps.length)]();
                await nextTask();
                run.check();
            } catch (cause) {
                throw new Error(`seed ${seed}, step ${step}: ${cause.message}`, { cause });
            }
        }
        run.leave();
    }
    return [...seen];
}
