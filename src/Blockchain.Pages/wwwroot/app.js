// One document serves all pages; the address says which.
import { control, followLecture, lecture, onLecture } from "./lecture/class.js";
import { $ } from "./dom.js";
import { JOIN_KEY, offerJoining } from "./lecture/join.js";
import { listenForKeys } from "./keys.js";
import { LOBBY_KEY, offerLobby } from "./lecture/lobby.js";
import { about, canAct, keepKey, learn } from "./server.js";
import { VOTE_KEY, isOwnVote } from "./lecture/vote.js";

const PAGES = {
    "": ["Live", "./live.js"],
    accounts: ["Accounts", "./accounts.js"],
    chain: ["Chain", "./chain.js"],
    worlds: ["Lessons", "./worlds.js"],
    work: ["Proof of work", "./work.js"],
};

keepKey();
// Opening the URL of a restarted server changes only its fragment.
addEventListener("hashchange", () => location.hash.startsWith("#key=") && location.reload());
await learn();
await followLecture();
const name = location.pathname.split("/").at(-1);
const [title, module] = PAGES[name] ?? PAGES[""];
document.title = `${title} · Blockchain`;
document.body.className = name || "live";
document.body.classList.toggle("lecture", lecture !== null);
document.querySelector(`nav a[href="${name || "./"}"]`)?.setAttribute("aria-current", "page");
const { open, keys } = await import(module);
const isLecturer = lecture !== null && canAct();
listenForKeys([...keys ?? [], ...about.canJoin ? [JOIN_KEY] : [], ...isLecturer ? [LOBBY_KEY, VOTE_KEY] : []]);
if (isLecturer) {
    offerLobby();
    const asksRoom = name === "worlds" || (name === "" && lecture.race?.entrants);
    if (isOwnVote() && !asksRoom) {
        control("vote/withdraw");
    }
}
if (about.canJoin) {
    offerJoining(canAct());
}
if (name === "accounts" || name === "chain") {
    // These draw again only when the ledger grows, and removing a student adds no block.
    const removed = lecture?.removed.length;
    onLecture(now => now.removed.length !== removed && !$("dialog[open]") && location.reload());
}
await open($("main"));
