// Explains why the page cannot start. This is not a module: it has to run in old browsers, and behind a proxy for which
// the bank refuses modules, because only their requests have an Origin header.

/** A module with one function type, which takes a SIMD vector and an exception reference. .NET needs both features. */
const PROBE = [0, 97, 115, 109, 1, 0, 0, 0, 1, 6, 1, 96, 2, 123, 105, 0];

/** Replaces the start screen. @param {string} title @param {string} text */
function refuse(title, text) {
    const screen = document.querySelector("#loading");
    if (screen) {
        screen.id = screen.textContent = "";
        screen.appendChild(document.createElement("h1")).textContent = title;
        screen.appendChild(document.createElement("p")).textContent = text;
    }
}

if (typeof WebAssembly !== "object" || !WebAssembly.validate(new Uint8Array(PROBE))) {
    refuse("This browser cannot run your account", "It needs WebAssembly, as in a current Chrome or Firefox, or Safari "
        + "18.4. On an iPhone or iPad, every browser needs iOS 18.4 or later, and Lockdown Mode must be off for this "
        + "site. You can also open your link on another device.");
}

document.querySelectorAll("script[type=module]").forEach(script => script.addEventListener("error", () => {
    const title = "The page did not start";

    // This request has an Origin header too, and the answer to it can be read.
    fetch("/client.json", { method: "POST" })
        .then(answer => answer.status === 403 ? answer.json() : Promise.reject(answer))
        .then(problem => refuse(title, `Tell the bank's operator that ${problem.detail}`))
        .catch(() => refuse(title, "A script did not arrive. Reload the page to try again."));
}));
