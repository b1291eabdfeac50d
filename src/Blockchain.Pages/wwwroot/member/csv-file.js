// Choosing a CSV file. The server reads only Unicode, so any other file is converted from the encoding that the user
// names.
import { h, show } from "../dom.js";
import { failure, field, input, note } from "./parts.js";
import { storeIfRoom } from "./storage.js";
import { verbatim } from "./words.js";

export const MAX_BYTES = 16 << 20;
const SLOT = "csv-encoding";
const SAMPLE_LINES = 4;
const SAMPLE_LENGTH = 100;
const HELP = "This file is not saved as UTF-8, and does not say how its letters are stored. Choose the entry that "
    + "shows them correctly.";

const ENCODINGS = {
    "windows-1252": "Western European (Windows)",
    "macintosh": "Western European (Mac)",
    "iso-8859-15": "Western European (ISO)",
    "windows-1250": "Central European (Windows)",
    "iso-8859-2": "Central European (ISO)",
    "windows-1257": "Baltic",
    "windows-1251": "Cyrillic",
    "windows-1253": "Greek",
    "windows-1254": "Turkish",
    "windows-1255": "Hebrew",
    "windows-1256": "Arabic",
    "windows-874": "Thai",
    "windows-1258": "Vietnamese",
    "gb18030": "Chinese, simplified",
    "big5": "Chinese, traditional",
    "shift_jis": "Japanese",
    "euc-kr": "Korean",
    "utf-16le": "Unicode (UTF-16)",
    "utf-16be": "Unicode (UTF-16, big-endian)",
};

/** Byte order marks, which the server reads, and the starts of workbooks and PDF files, which it names in an error. */
const SIGNATURES = ["\xef\xbb\xbf", "\xff\xfe", "\xfe\xff", "\0\0\xfe\xff", "PK\x03\x04", "\xd0\xcf\x11\xe0", "%PDF-"];

/** @param {Uint8Array} bytes @param {string} encoding @returns {string | null} Null if they are invalid in it. */
function decode(bytes, encoding) {
    try {
        return new TextDecoder(encoding, { fatal: true }).decode(bytes);
    } catch {
        return null;
    }
}

/** UTF-16 can be valid UTF-8 too, but then has a NUL in its first line. @param {Uint8Array} bytes */
const needsEncoding = bytes => !SIGNATURES.some(start => [...start].every((c, at) => bytes[at] === c.charCodeAt(0)))
    && (decode(bytes, "utf-8")?.split(/[\r\n]/, 1)[0].includes("\0") ?? true);

/** The lines in which non-ASCII characters first appear, or else the first line. @param {string} text */
function sampleOf(text) {
    const seen = new Set();
    const lines = text.split(/[\r\n]+/);
    const excerpts = lines.flatMap(line => {
        const fresh = [...line.matchAll(/\P{ASCII}/gu)].filter(match => !seen.has(match[0]));
        fresh.forEach(match => seen.add(match[0]));
        return fresh.length > 0 ? [excerpt(line, fresh[0].index)] : [];
    });
    return excerpts.length > 0 ? excerpts.slice(0, SAMPLE_LINES) : [excerpt(lines[0], 0)];
}

/** @param {string} line @param {number} at What it must include. */
function excerpt(line, at) {
    const start = Math.max(0, Math.min(at - SAMPLE_LENGTH / 2, line.length - SAMPLE_LENGTH));
    const end = start + SAMPLE_LENGTH;
    return `${start > 0 ? "…" : ""}${line.slice(start, end)}${end < line.length ? "…" : ""}`;
}

/** @param {string} help */
export function csvFile(help) {
    const file = input({ type: "file", required: true, accept: ".csv,.tsv,.txt" });
    /** @type {HTMLSelectElement} */
    const encoding = h("select", {}, h("option", { value: "" }, "Choose"),
        Object.entries(ENCODINGS).map(([value, label]) => h("option", { value }, label)));
    const sample = h("div", { role: "status" });
    const question = h("div", { class: "stack" });

    /** Reads the file, and shows the menu and its sample if it needs them. */
    async function load() {
        const chosen = /** @type {File} */ (file.files?.[0]);
        if (chosen.size > MAX_BYTES) {
            throw new Error("the file is larger than 16 MiB. Split it into shorter lists.");
        }
        const bytes = new Uint8Array(await chosen.arrayBuffer().catch(() => {
            throw new Error("the file has changed or moved. Choose it again.");
        }));
        if (chosen !== file.files?.[0]) {
            throw new Error("you have chosen another file. Check it again.");
        }
        if (!needsEncoding(bytes)) {
            return { content: new Blob([bytes]), original: null };
        }
        if (!question.hasChildNodes()) {
            encoding.value = localStorage.getItem(SLOT) ?? "";
            question.append(field("Encoding", encoding, HELP), sample);
        }
        const text = encoding.value ? decode(bytes, encoding.value) : null;
        if (text === null || /\0[^\0]/.test(text)) {
            show(sample, encoding.value !== "" && failure("the file is not in this encoding."));
            throw new Error("choose the file's encoding above, or save the file as CSV UTF-8.");
        }
        show(sample, note("plain", h("b", {}, "Are these letters right?"),
            sampleOf(text).map(line => h("p", {}, verbatim(line)))));
        return { content: new Blob([text]), original: new Blob([bytes]) };
    }

    // Checking the file reports the error.
    const preview = () => load().catch(() => {});
    file.addEventListener("input", () => {
        question.replaceChildren();
        preview();
    });
    encoding.addEventListener("input", preview);
    return {
        element: [field("CSV file", file, help), question],
        file,
        encoding,

        /** A copy, so that what is booked is what was reviewed.
         * @returns {Promise<{ content: Blob, original: Blob | null }>} With the original only if it was converted. */
        async read() {
            const copy = await load();
            if (copy.content.size > MAX_BYTES) {
                throw new Error("as UTF-8, the file is larger than 16 MiB. Split it into shorter lists.");
            }
            if (copy.original) {
                storeIfRoom(SLOT, encoding.value);
            }
            return copy;
        },
    };
}
