// The processes that this page may steer: those that its server has started.
import { disc, h, tint } from "./dom.js";
import { about, canAct, get, post } from "./server.js";

const LOOK_AGAIN_MS = 2000;
/** More payees than this are offered in a drop-down list. */
const MAX_CHOICES = 6;

export class Processes extends EventTarget {
    all = [];
    canPause = false;
    /** The number of the last payment's outcome that this page knows; undefined before it has asked. */
    #outcome;

    /** Asks now and from then on; not without the key, and not where there are none. */
    async follow() {
        if (!canAct() || !about.hasOwn) {
            return;
        }
        await this.#look();
        setInterval(() => this.#look(), LOOK_AGAIN_MS);
    }

    find(number) {
        return this.all.find(one => one.number === number);
    }

    /** Does something with a process: pay, kill, pause, resume or start. Tells what went wrong. A payment ends later. */
    async act(name, verb, body) {
        try {
            await post(`api/processes/${encodeURIComponent(name)}/${verb}`, body);
            this.#say("", false);
        } catch (fault) {
            this.#say(fault.message, true);
        }
        await this.#look();
    }

    async #look() {
        const before = JSON.stringify(this.all);
        try {
            const { processes, canPause, lastPayment } = await get("api/processes");
            if (lastPayment.number > this.#outcome) {
                this.#say(lastPayment.text, lastPayment.hasFailed);
            }
            this.#outcome = Math.max(this.#outcome ?? 0, lastPayment.number);
            this.all = processes;
            this.canPause = canPause;
        } catch (fault) {
            this.all = [];
            // A server that was started again has another key.
            fault.status && this.#say(fault.message, true);
        }
        if (JSON.stringify(this.all) !== before) {
            this.dispatchEvent(new Event("change"));
        }
    }

    #say(text, isBad) {
        this.dispatchEvent(new CustomEvent("say", { detail: { text, isBad } }));
    }
}

/**
 * A form that has a client pay.
 * @param from The paying process: { name, number }.
 * @param others Who can be paid: { p, name }.
 * @param onPay Hears what is to be paid: { to, amount, memo }.
 */
export function paymentForm(from, others, onPay) {
    const button = h("button", { class: "main" });
    const choices = others.map((one, i) => h("label", { class: `choice ${tint(one.p)}` },
        h("input", { type: "radio", name: "to", value: one.p, checked: i === 0 }),
        h("span", { class: "who" }, disc(one.p, "small"), h("span", {}, one.name))));
    const form = h("form", { class: "pay", oninput: tell, onsubmit: submit },
        others.length > MAX_CHOICES
            ? h("label", {}, h("span", {}, "To"),
                h("select", { name: "to" }, others.map(one => h("option", { value: one.p }, one.name))))
            : h("fieldset", {}, h("legend", {}, "To"), h("div", { class: "choices" }, choices)),
        h("label", {}, h("span", {}, "Amount"),
            h("input", { name: "amount", inputmode: "decimal", pattern: "[0-9]+([.][0-9]{1,2})?", title: "An amount like 2.50", required: true, value: "2.00", autocomplete: "off" })),
        h("label", { class: "memo" }, h("span", {}, "Memo"), h("input", { name: "memo", maxlength: 70, placeholder: "optional", autocomplete: "off" })),
        button);
    tell();
    return form;

    function read() {
        const data = new FormData(form);
        return { to: Number(data.get("to")), amount: data.get("amount"), memo: data.get("memo") };
    }

    function tell() {
        const { to, amount } = read();
        const payee = others.find(one => one.p === to);
        button.textContent = payee ? `Pay ${amount} to ${payee.name}` : "Pay";
        button.disabled = !payee;
    }

    function submit(event) {
        event.preventDefault();
        onPay(read());
    }
}

/** A form that starts a client of a new name. */
export const joiningForm = onJoin => h("form", { class: "join", onsubmit: event => { event.preventDefault(); onJoin(new FormData(event.target).get("name")); } },
    h("label", {}, h("span", {}, "New client's name"), h("input", { name: "name", required: true, maxlength: 32, pattern: "[A-Za-z0-9][A-Za-z0-9_.\\-]*", title: "Letters, digits, - and _", placeholder: "erin", autocomplete: "off" })),
    h("button", {}, "Start"));
