// Where the page's client runs. The defaults suit `client --web`; a tab changes them before it starts app.js.

export const host = {
    /** Whether the client runs in this tab, and not in an installed program. */
    isTab: false,

    /** In a tab, the pin of the bank's key. */
    pin: "",

    /** In a tab of an exported site, the URL at which it reaches the bank. @type {string | null} */
    api: null,

    /** The group's name; null if its bank has none. @type {string | null} */
    title: null,

    /** Whether the tab's bank was running a lecture when the page loaded. */
    isClass: false,

    /** Sends a request to the client. @type {(path: string, options: RequestInit) => Promise<Response>} */
    fetch: (path, options) => fetch(path, options),

    /** A tab calls this when its client has caught up with the bank. */
    onCurrent: () => {},

    /** The invitation in the link that opened the page. @type {string | null} */
    invitation: null,

    /** Whether the browser has granted persistent storage. Safari does so only where its seven-day limit is off. */
    isPersistent: false,

    /** Whether the page came from another machine over plain HTTP. */
    isInsecure: false,
};
