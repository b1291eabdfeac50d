// A student's screens before the account is open, and after it has stopped.
import { h } from "../dom.js";
import { post } from "./api.js";
import { checkForEnd, lecture } from "./class.js";
import { host } from "./host.js";
import { action, actions, field, form, hint, input, note, page, replace } from "./parts.js";

const ANIMALS = ("badger beaver bison camel cobra condor crane dingo eagle falcon ferret finch gecko heron ibis iguana "
    + "jaguar koala lemur llama lynx marmot moose newt ocelot orca otter panda puffin quail raven robin salmon seal "
    + "sloth tapir tiger toucan walrus zebra").split(" ");

/** A title, advice, and a button if trying again cannot help. @type {Record<string, [string, string, string?]>} */
const CAUSES = {
    "too-many-followers": ["The class is full", "Share a neighbor's phone, or try again later."],
    "admission-closed": ["Joining is locked", "Ask the lecturer to unlock it, and try again."],
    "name-taken": ["That name is taken", "Someone else has just chosen it.", "Choose another name"],
    "uninvited": ["The link is no longer valid",
        "Scan the code on the projector again. If this screen comes back, choose \"Start over\".", "Start over"],
    "suspended": ["You have been removed", "The lecturer has removed this account from the class."],
};

/** @param {number} below */
const random = below => Math.floor(Math.random() * below);

/** Short enough for a line in the diagram. */
const suggestName = () => `${ANIMALS[random(ANIMALS.length)]}${100 + random(900)}`;

/** @param {string} code @returns {Promise<string>} The invitation. */
async function redeem(code) {
    const response = await fetch("/class/code", {
        method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify({ code }),
    }).catch(() => null);
    const answer = await response?.json().catch(() => null);
    if (!response?.ok) {
        throw new Error(answer?.detail ?? "the class cannot be reached. Check your Wi-Fi, and try again.");
    }
    return `${location.origin}/${answer.fragment}`;
}

/** @param {string[]} accounts Those in this browser. @returns {HTMLElement} */
export function classWelcome(accounts) {
    const element = h("div");
    const reopen = () => actions(accounts.map(name => action(`Continue as ${name}`, () => post("/page/open", { name }))));

    function askCode() {
        const code = input({ required: true, spellcheck: "false", autocapitalize: "characters" });
        return page("Join the class", form([field("Join code", code, "It is on the projector.")], "Continue",
            async () => replace(element, askName(await redeem(code.value)))), reopen());
    }

    /** @param {string} invitation */
    function askName(invitation) {
        const name = input({ required: true, spellcheck: "false", autocapitalize: "none", value: suggestName() });
        const otherWay = h("button", { type: "button", hidden: true, onclick: () => replace(element, askCode()) },
            "Type the join code");
        const join = () => post("/page/join", { invitation, name: name.value }).catch(async error => {
            if (/ is taken\./.test(error.message)) {
                throw new Error("that name is taken. Choose another.");
            }

            // The link may be from an earlier class.
            otherWay.hidden = false;
            await checkForEnd();
            throw error;
        });
        return page("Join the class", form([
            field("Your name", name, "Everyone sees it. Use letters and digits, without spaces or accents."),
        ], "Join", join, otherWay), reopen());
    }

    element.append(host.invitation ? askName(host.invitation) : askCode());
    return element;
}

/** @param {import("./types.js").Stopped} stopped @returns {HTMLElement | undefined} Nothing for any other cause. */
export function classStopped({ name, cause }) {
    const [title, advice, startOver] = CAUSES[cause] ?? [];
    const button = startOver ? action(startOver, () => post("/page/close"))
        : action("Try again", () => post("/page/open", { name }));
    const rename = cause === "suspended" && !lecture.isLocked && action("Join with another name", () => post("/page/close"));
    return title ? page(title, h("div", { role: "alert" }, note("plain", advice)), actions(button, rename)) : undefined;
}

export function classOver() {
    // It has the old class's invitation.
    sessionStorage.clear();
    return page("This class has ended", note("plain", "The lecturer has started a new class. Scan the new code."),
        hint("No camera?"), action("Type the join code", async () => location.reload()));
}
