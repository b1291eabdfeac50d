// The group's accounts.
import { get } from "./api.js";
import { page } from "./parts.js";
import { namedList } from "./words.js";

/** @returns {Promise<import("./types.js").Screen>} */
export const accountsScreen = async () => ({ element: page("Accounts", namedList(await get("/page/parties"))) });
