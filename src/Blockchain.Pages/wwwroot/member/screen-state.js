// What a screen keeps in its entry of the browser's history, so that Back and a reload return to it.

/** Call it while the screen is drawn. @template {object} T @param {string} name @param {T} initial */
export function screenState(name, initial) {
    const { hash } = location;
    /** @type {T} */
    let value = { ...initial, ...history.state?.[name] };
    return {
        saved: value,

        /** Does nothing once the screen has been left. @param {Partial<T>} change */
        save(change) {
            value = { ...value, ...change };
            if (location.hash === hash) {
                history.replaceState({ ...history.state, [name]: value }, "");
            }
        },
    };
}
