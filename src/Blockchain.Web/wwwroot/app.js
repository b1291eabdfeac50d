// One document serves all pages; the address says which.
import { $ } from "./dom.js";
import { JOIN_KEY, offerJoining } from "./join.js";
import { listenForKeys } from "./keys.js";
import { about, canAct, keepKey, learn } from "./server.js";

const PAGES = {
    "": ["Live", "./live.js"],
    accounts: ["Accounts", "./accounts.js"],
    chain: ["Chain", "./chain.js"],
    worlds: ["Lessons", "./worlds.js"],
    work: ["Proof of work", "./work.js"],
};

keepKey();
await learn();
const name = location.pathname.split("/").at(-1);
const [title, module] = PAGES[name] ?? PAGES[""];
document.title = `${title} · Blockchain`;
document.body.className = name || "live";
document.querySelector(`nav a[href="${name || "./"}"]`)?.setAttribute("aria-current", "page");
const { open, keys } = await import(module);
listenForKeys([...keys ?? [], ...about.canJoin ? [JOIN_KEY] : []]);
if (about.canJoin) {
    offerJoining(canAct());
}
await open($("main"));
