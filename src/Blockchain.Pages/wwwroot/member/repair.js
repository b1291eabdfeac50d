// Fetching damaged records again.
import { h } from "../dom.js";
import { post } from "./api.js";
import { withProgress } from "./opening.js";
import { form, hint, input, note, section } from "./parts.js";

/** @param {string} name */
export function repairSection(name) {
    const consent = h("div");

    /** @param {boolean} acceptsLoss */
    async function repair(acceptsLoss) {
        const { loss } = await withProgress(consent, post("/page/repair", { name, acceptsLoss }));
        if (loss) {
            consent.replaceChildren(form([
                note("bad", `Nothing has been changed. ${loss}`),
                h("label", { class: "check" }, input({ type: "checkbox", required: true }),
                    "I have checked with my treasurer and another member"),
            ], "Continue anyway", () => repair(true)));
        }
    }

    return section("Repair", form([
        hint("The bank's records must match the last checkpoint that you verified. Your key stays, and so do the "
            + "damaged records, as evidence."),
    ], "Fetch the records again", () => repair(false)), consent);
}
