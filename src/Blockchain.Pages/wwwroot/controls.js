// Buttons beside the lines of the picture: pay, pause, kill, start.
import { h } from "./dom.js";
import { joiningForm, paymentForm } from "./processes.js";

/** Opens a dialog with a form; the form's answer closes it. */
function ask(title, makeForm) {
    const dialog = h("dialog", { class: "ask-for", "aria-label": title, onclose: () => dialog.remove() });
    const close = () => dialog.close();
    dialog.append(h("h2", {}, title), makeForm(close), h("button", { class: "quiet", onclick: close }, "Cancel"));
    document.body.append(dialog);
    dialog.showModal();
    dialog.querySelector("input:not([type=radio])")?.select();
}

/** The buttons for one process; none when the page may not steer it. */
export function controls(run, processes, p) {
    const own = processes.find(p);
    if (!own) {
        return [];
    }
    const act = (words, verb) => h("button", { class: "quiet", onclick: () => processes.act(own.name, verb) }, words);
    const isPaused = own.state === "Paused";
    const pause = processes.canPause ? [isPaused ? act("Resume", "resume") : act("Pause", "pause")] : [];
    const steering = own.state === "Ended" ? [act("Start", "start")] : [...pause, act("Kill", "kill")];
    if (p === 0) {
        return [h("button", { onclick: () => join(processes) }, "Add a client"), h("span", {}, steering)];
    }
    const pay = h("button", { disabled: own.state !== "Running", onclick: () => choosePayment(run, processes, own) }, "Pay");
    return own.canStop ? [pay, h("span", {}, steering)] : [pay];
}

function choosePayment(run, processes, own) {
    const others = run.clients.filter(one => one.p !== own.number);
    ask(`${own.name} pays`, close => paymentForm(own, others, payment => {
        close();
        processes.act(own.name, "pay", payment);
    }));
}

function join(processes) {
    ask("Add a client", close => joiningForm(name => {
        close();
        processes.act(name, "start");
    }));
}

/** A button that has all own clients pay at once: the way to see who may go first. */
export function raceButton(processes) {
    const clients = processes.all.filter(one => one.number > 0 && one.state === "Running");
    const race = () => clients.forEach((one, i) => {
        const payment = { to: clients[(i + 1) % clients.length].number, amount: `${i + 1}.00`, memo: "race" };
        processes.act(one.name, "pay", payment);
    });
    return clients.length > 1 ? [h("button", { onclick: race }, "All pay at once")] : [];
}
