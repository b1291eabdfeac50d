// The ledger as it runs, or a file of steps.
import { control, lecture, onLecture } from "./lecture/class.js";
import { controls, raceButton } from "./controls.js";
import { $, count, disc, h, payment, show, tellStatus } from "./dom.js";
import { Feed } from "./feed.js";
import { tellJoined } from "./lecture/join.js";
import { mask, maskText } from "./member/names.js";
import { PLAYER_KEYS, Player } from "./player.js";
import { Processes } from "./processes.js";
import { RaceView } from "./lecture/race.js";
import { Run } from "./run.js";
import { about, canAct, getLines } from "./server.js";
import { stepCaption } from "./steps.js";
import { story } from "./story.js";
import { welcome } from "./welcome.js";

export const keys = PLAYER_KEYS;

/** Steps of different processes arrive a little out of order; the picture waits for them. */
const LAG_MS = 250;
/** Phones send theirs in batches, which the server collects from the bank twice a second. */
const STAGE_LAG_MS = 1200;
const NOTICE_MS = 10_000;
const LATEST_BLOCKS = 7;

const savedRun = async () => ({ title: "Recorded run", lines: await getLines("api/steps") });

export async function open(main) {
    main.replaceChildren(
        h("div", { class: "top" }, h("div", { id: "story", class: "hero", "aria-live": "polite" }),
            h("div", { class: "races" }, h("div", { id: "race" }), h("div", { id: "class-race" }))),
        h("div", { class: "top" }, h("p", { id: "step" }), h("p", { id: "notice", role: "status" })),
        h("section", { id: "player", "aria-label": "Diagram" }),
        h("section", { id: "blocks", "aria-label": "Latest blocks" }));
    if (about.file) {
        await replay();
    } else {
        const processes = new Processes();
        follow(processes);
        await processes.follow();
    }
}

async function replay() {
    const run = Run.of(await getLines("api/steps"));
    tellStatus(about.file);
    new Player($("#player"), run, { content: savedRun, onMoment: t => tell(run, t) });
}

function follow(processes) {
    const run = new Run();
    let player;
    let race;
    let said = 0;
    let stage = "";
    let delays = "";
    // A race takes the place of these.
    const parts = [...$("main").children];
    const [notice, ownRace, classRace] = [$("#notice"), $("#race"), $("#class-race")];
    const lag = () => lecture?.stage.length ? STAGE_LAG_MS : LAG_MS;
    processes.addEventListener("change", () => {
        player?.rows.drawActions();
        ownRace.replaceChildren(...raceButton(processes));
    });
    const say = ({ text, isBad }) => {
        notice.className = isBad ? "bad" : "";
        notice.textContent = text;
        notice.hidden = false;
        said = feed.now;
    };
    processes.addEventListener("say", ({ detail }) => say(detail));
    onLecture(now => {
        const renamed = run.clients.filter(one => one.name !== maskText(one.name));
        renamed.forEach(one => one.name = maskText(one.name));
        now.students.filter(({ id }) => run.processes.has(id)).forEach(({ id, isRemoved }) => run.process(id).isRemoved = isRemoved);
        if (delays !== (delays = now.students.map(one => one.delayMs).join())) {
            player?.rows.drawActions();
        }
        // A replay would stay on the lines that a new stage has replaced.
        if (renamed.length > 0 || now.race || stage !== now.stage.join()) {
            stage = now.stage.join();
            player?.close();
            player = undefined;
        }
        if (now.race?.startMs !== race?.startMs) {
            race?.close();
            race = now.race && new RaceView(now.race.startMs);
            $("main").replaceChildren(...race ? [race.element] : parts);
        }
        if (race) {
            race.update(now, now.race, p => run.name(p));
            tellStatus(`${count(now.students.filter(one => one.isAwake).length, "student")} awake`);
        }
        show(classRace, canAct() && raceButtons(now, say));
    });
    const feed = new Feed("api/feed", line => {
        if (line.event === "begin") {
            player?.close();
            player = undefined;
            run.clear();
        } else if (line.event !== "now") {
            run.add(mask(line));
            if (line.event === "relayed") {
                tellJoined(line.accounts.length);
            }
        } else if (race) {
            return;
        } else if (!player && run.clients.length > 0) {
            player = new Player($("#player"), run, {
                present: () => feed.now - lag(),
                content: savedRun,
                lanes: () => lecture?.stage ?? [],
                actions: p => [...controls(run, processes, p), ...drawDelay(p)],
                onMoment(t) {
                    tell(run, t);
                    tellMembers(run, t);
                    notice.hidden = t < said - lag() || t > said + NOTICE_MS;
                },
            });
        } else if (!player) {
            welcome($("#story"), $("#player"), run.processes.has(0));
        }
    });
}

function drawDelay(p) {
    const delayMs = lecture?.students.find(one => one.id === p)?.delayMs;
    return delayMs > 0 ? [h("b", { class: "delay" }, `delay ${delayMs / 1000} s`)] : [];
}

function raceButtons({ stage, students }, say) {
    const start = route => async () => say({ text: await control(route), isBad: true });
    return [
        stage.length > 0 && h("button", { onclick: start("race/stage") }, "Race the stage"),
        students.some(one => one.isAwake) && h("button", { onclick: start("race/everyone") }, "Race everyone"),
    ];
}

/** The sentence and the blocks of a moment. */
function tell(run, t) {
    const { head, rest, isBad } = story(run, t);
    show($("#story"), h("h1", { class: isBad && "bad" }, head), h("p", {}, rest));
    show($("#step"), stepCaption(run, t));
    const settled = run.turns.filter(turn => turn.settled <= t).sort((a, b) => a.index - b.index);
    show($("#blocks"), ...settled.slice(-LATEST_BLOCKS).map(turn => drawBlock(run, turn)));
}

function tellMembers(run, t) {
    const followers = run.followersAt(t);
    const here = run.clients.filter(one => run.isPresent(one.p, t) && !followers.includes(one.p)).length;
    const clients = followers.length ? `${count(here, "member")}, ${count(followers.length, "follower")}` : count(here, "client");
    const isGone = run.gapOf(0, t) !== undefined;
    tellStatus(`${clients}, bank ${isGone ? "down" : "up"}`, isGone ? "bad" : "good");
}

function drawBlock(run, turn) {
    const isAborted = turn.status !== "SUCCESS";
    const first = turn.pays?.[0];
    return h("a", { class: `block ${isAborted ? "aborted" : ""}`, href: `chain?block=${turn.index}` },
        h("span", { class: "parties" }, first ? payment(turn.p, first.to, first.amount) : disc(turn.p, "small")),
        h("span", { class: "fine" }, isAborted ? h("em", {}, "ABORT") : `block ${turn.index}`, h("code", {}, turn.hash)));
}
