// The first script of the page. It has no static imports, so it runs even if the other scripts fail to download.

const RELOADS = 5;
const STALL_MS = 60_000;
const OUTDATED = "outdated";

/** Matches the URL of a part of the page, or the bare name by which the runtime's loader refers to a script. */
const LINK = /"(?:(\.{0,2}\/[\w./-]+\.(?:js|css|html)(?:\?v=\w+)?)|(dotnet\.\w+\.\w{10}\.js))"/g;

/** @param {number} milliseconds */
const sleep = milliseconds => new Promise(resolve => setTimeout(resolve, milliseconds));

/** Updates the start screen, if it is still shown. @param {string} text @param {number} [fraction] */
function tellLoading(text, fraction) {
    document.querySelector("#loading p")?.replaceChildren(text);
    if (fraction !== undefined) {
        document.querySelector("#loading progress")?.setAttribute("value", `${fraction}`);
    }
}

/** Bypasses the cache for all that the first page leads to. It fetches one file at a time and stops at the first
 * failure, so that it does not add to an overload. */
async function fetchLinkedFiles() {
    const urls = new Set([location.origin]);
    for (const url of urls) {
        const file = await fetch(url, { cache: "reload", mode: "same-origin" });
        if (!file.ok) {
            return;
        }

        // A tab uses only the body of the account page, and none of its links.
        const text = await file.text();
        for (const [, path, name] of new URL(url).pathname.endsWith(".html") ? [] : text.matchAll(LINK)) {
            urls.add(new URL(path ?? `/_framework/${name}`, url).href);
        }
    }
}

/** Scripts have no hashes, so a damaged one shows only as a failed start, and a reload would use it again. */
const refreshScripts = () => Promise.race([fetchLinkedFiles().catch(console.warn), sleep(STALL_MS)]);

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

        // Most failures pass, and a busy server does not need more requests.
        if (reloads === 1) {
            await refreshScripts();
        }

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
    const loader = { loadScripts, refreshScripts, tellLoading };
    loadScripts(import("./main.js")).then(main => main.run(loader)).catch(async error => {
        await refreshScripts();
        document.querySelector("#loading progress")?.remove();
        tellLoading(error.name === "DownloadError"
            ? `${error.message} Reload the page to try again.`
            : `Reload the page. If that does not help, it needs a current browser. ${error}`);
    });
}
