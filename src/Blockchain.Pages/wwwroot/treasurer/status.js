// Whether the bank is serving, what needs attention, and finalizing a period.
import { cents } from "../amounts.js";
import { h, list, show } from "../dom.js";
import { day } from "../member/history.js";
import { action, field, form, hint, input, note, page, section } from "../member/parts.js";
import { amount, quoted } from "../member/words.js";
import { call } from "./api.js";
import { keySection } from "./sign-in.js";

/** @typedef {[import("../member/parts.js").Tone, ...unknown[]]} Warning */

const MAX_NAMES = 20;

/** @type {Record<string, Warning>} */
const STATES = {
    starting: ["warn", "The bank has just started, and is waiting for its members. Try again in a moment."],
    awaiting: ["bad", "The bank was restored from a backup. It books nothing until your operator releases it. Before "
        + "that, the members should open their account on every device that they use."],
    recovering: ["bad", "The bank is fetching lost records from its members. It books nothing until it has them."],
    alarm: ["bad", "A member's records contradict the bank's, so the bank has stopped. Tell your operator."],
};

/** @param {string[]} all */
const names = all =>
    list(all.length > MAX_NAMES ? [...all.slice(0, MAX_NAMES), `${all.length - MAX_NAMES} more`] : all);

/** @param {import("./types.js").BankStatus} status @returns {Warning[]} */
export function warningsOf(
    { state, awaited, missingFrom, lost, clockWarnings, backupWarning, admissionOpen, deposit, accounts }) {
    /** @param {(account: import("./types.js").AccountStatus) => unknown} test */
    const those = test => accounts.filter(test).map(account => account.name);
    /** @param {string[] | null} who @param {Warning[0]} tone @param {(who: string) => string} words
     * @returns {Warning | false} */
    const about = (who, tone, words) => who !== null && who.length > 0 && [tone, words(names(who))];
    const missing = lost?.filter(entry => !entry.repeated) ?? [];

    /** @type {(Warning | false | undefined)[]} */
    const warnings = [
        STATES[state],
        state !== "serving" && about(awaited, "plain", who => `It is waiting for ${who}.`),
        about(missingFrom, "bad", who => `The bank lacks records that ${who} can supply. Ask them to open their `
            + "account pages, and tell your operator."),
        missing.length > 0 && ["bad", "A failure of the server has lost these entries. Agree with your operator on "
            + "who enters them again.",
        h("ul", { class: "points" }, missing.map(each => h("li", {}, quoted(each.text))))],
        Boolean(clockWarnings?.length) && ["bad", "The bank's clock disagrees with the ledger or with a member's "
            + "device, so entries may be refused or get wrong dates. Ask your operator to check it."],
        Boolean(backupWarning) && ["warn", "The bank has no current backup, so a failure of its server could lose "
            + "the books. Tell your operator."],
        admissionOpen && cents(deposit) > 0n && ["warn", "Anyone with the general link can open an account with "
            + `${amount(deposit)} that nobody has paid in. Ask your operator to close admission.`],
        about(those(each => each.suspended && !each.revoked), "plain", who => `Your operator has suspended ${who}.`),
        about(those(each => each.recoverableByTreasurer), "warn", who => "Whoever holds the links of unclaimed "
            + `guardians could take the accounts of ${who}. This ends once those guardians have claimed theirs.`),
        about(those(each => each.recoverableBy?.length), "warn", who => "A single member could take the accounts of "
            + `${who} through their guardians. Their account pages say who, and can change the guardians.`),
    ];
    return warnings.filter(warning => warning !== false && warning !== undefined);
}

function finalizeSection() {
    const date = input({ type: "date", class: "short", required: true });
    const outcome = h("div", { role: "status" });

    async function submit() {
        show(outcome);
        const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
        const { through } = await call("finalize", { date: date.value, zone }, "It is safe to press the button again.");
        show(outcome, note("good", `Statements and reports up to ${day(through)} are final.`));
    }

    return section("Finalize a period",
        hint("A report is marked as not final until the ledger has an entry from after its last day. This adds one."),
        form([field("Last day", date, "In this browser's time zone.")], "Finalize", submit), outcome);
}

/** @param {import("./types.js").State} state */
export function statusScreen({ status }) {
    const again = action("Check again", async () => location.reload());
    if (!status) {
        return page("Status", note("bad", "The bank does not answer. It may be restarting or stopped, or another "
            + "server may have taken over. If this lasts, tell your operator."), again, keySection());
    }
    return page("Status", status.state === "serving" && note("good", "The bank is serving."),
        status.backupTime && hint(`The last backup was taken on ${new Date(status.backupTime).toLocaleString()}.`),
        warningsOf(status).map(([tone, ...content]) => note(tone, content)), again,
        status.state === "serving" && finalizeSection(), keySection());
}
