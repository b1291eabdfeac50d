// The first script of the page. It has no static imports, so it runs even if the other scripts fail to download.

const RELOADS = 5;
const STALL_MS = 60_000;
const OUTDATED = "outdated";

/** @param {number} milliseconds */
const sleep = milliseconds => new Promise(resolve => setTimeout(resolve, milliseconds));

/** Updates the start screen, if it is still shown. @param {string} text @param {number} [fraction] */
function tellLoading(text, fraction) {
    document.querySelector("#loading p")?.replaceChildren(text);
    if (fraction !== undefined) {
        document.querySelector("#loading progress")?.setAttribute("value", `${fraction}`);
    }
}

/** Waits for scripts. A browser remembers a failed import until the page is reloaded, so a retry is a reload.
 * @template T @param {Promise<T>} scripts Rejects with a TypeError if a download fails, as `import` does.
 * @returns {Promise<T>} */
async function loadScripts(scripts) {
    try {
        return await Promise.race([scripts, sleep(STALL_MS).then(() => Promise.reject(new TypeError("stalled")))]);
    } catch (error) {
        if (!(error instanceof TypeError)) {
            throw error;
        }
        console.warn(error);
    }
    tellLoading("A script did not arrive. Trying again…");
    for (let reloads = history.state?.reloads ?? 0; reloads < RELOADS; reloads++) {
        await sleep(2 ** reloads * (500 + 1000 * Math.random()));

        // Reloading without a server would leave the browser's own error page, which does not retry.
        const probe = fetch("/", { cache: "no-store" }).catch(() => {});
        if ((await Promise.race([probe, sleep(STALL_MS)]))?.ok) {
            history.replaceState({ reloads: reloads + 1 }, "");
            location.reload();
            return new Promise(() => {});
        }
    }
    history.replaceState(null, "");
    throw Object.assign(new Error("The page's scripts did not arrive from the server."), { name: "DownloadError" });
}

/** An exported site has a version in its URLs, but its host may let the browser reuse an old first page. */
async function reloadIfOutdated() {
    const { pathname, search } = new URL(import.meta.url);
    const page = search && await (await fetch("/", { cache: "no-cache" })).text();
    if (page.includes(pathname) && !page.includes(pathname + search) && sessionStorage.getItem(OUTDATED) !== search) {
        // Only once, in case a cache keeps serving the old page.
        sessionStorage.setItem(OUTDATED, search);
        location.reload();
    }
}

reloadIfOutdated().catch(console.warn);

// The start screen is gone if check.js has found that this browser cannot run the client.
if (document.querySelector("#loading")) {
    loadScripts(import("./main.js")).then(main => main.run({ loadScripts, tellLoading })).catch(error => {
        document.querySelector("#loading progress")?.remove();
        tellLoading(error.name === "DownloadError"
            ? `${error.message} Reload the page to try again.`
            : `This page needs a current browser. ${error}`);
    });
}
