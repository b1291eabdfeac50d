// A stream of the page's server, which goes on by itself when the server was away.
import { keyQuery } from "./server.js";

const RETRY_MS = 1000;
/** The server says every second what time it is. */
const LONGEST_BEAT_MS = 2000;

export class Feed {
    #ahead = -Infinity;
    #heard = performance.now();
    /** @type {EventSource | undefined} */
    #source;
    #lastId = "";

    /** @param onLine Hears every line; after "begin" all come anew. */
    constructor(path, onLine) {
        document.addEventListener("visibilitychange", () => this.#open(path, onLine));
        this.#open(path, onLine);
    }

    /** The present by the server's clock. It stands still when the server is silent. */
    get now() {
        return Math.min(performance.now(), this.#heard + LONGEST_BEAT_MS) + this.#ahead;
    }

    #open(path, onLine) {
        this.#source?.close();
        // A browser has six connections per server for all its tabs, so a hidden tab gives its own back.
        if (document.hidden) {
            return;
        }
        const source = this.#source = new EventSource(`${path}?after=${this.#lastId}${keyQuery()}`);
        source.onmessage = event => {
            this.#lastId = event.lastEventId || this.#lastId;
            const line = JSON.parse(event.data);
            if (line.event === "now") {
                this.#heard = performance.now();
                this.#ahead = Math.max(this.#ahead - 1, line.t - this.#heard);
            }
            onLine(line);
        };
        source.onerror = () => {
            // Some browsers try again by themselves, and some give up.
            if (source.readyState === EventSource.CLOSED) {
                setTimeout(() => this.#source === source && this.#open(path, onLine), RETRY_MS);
            }
        };
    }
}
