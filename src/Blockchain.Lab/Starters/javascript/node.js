// My node. Each line of standard input is an event; write one line in response.

/** Returns the response: { send: [...], enter: true, note: "..." }, or {} for nothing. */
function step(event) {
    if (event.type === "init") {
        // Reset all state. You are event.me; all clients are event.all.
        return {};
    }
    return {};
}

require("readline").createInterface({ input: process.stdin })
    .on("line", line => process.stdout.write(JSON.stringify(step(JSON.parse(line))) + "\n"));
