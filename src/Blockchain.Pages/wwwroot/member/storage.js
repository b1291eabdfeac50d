// The browser's local storage, which its user can block and which can be full.

export function isStorageBlocked() {
    try {
        return !localStorage;
    } catch {
        return true;
    }
}

/** @param {string} name @param {string} value */
export function store(name, value) {
    try {
        localStorage.setItem(name, value);
    } catch (cause) {
        throw new Error("this browser's storage is full. Free some space, but keep this site's data.", { cause });
    }
}

/** For what the page can do without. @param {string} name @param {string} value */
export function storeIfRoom(name, value) {
    try {
        store(name, value);
    } catch {
        // The earlier value stays.
    }
}
