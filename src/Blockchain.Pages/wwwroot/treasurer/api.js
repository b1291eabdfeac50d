// Requests to the treasurer's server.
import { Failure, post } from "../member/api.js";

export const NOT_SIGNED_IN = 401;

/** Only a request without a valid key is rate limited. */
export const TOO_MANY = 429;
const CONFLICT = 409;
const TOO_LARGE = 413;

/**
 * @param {string} route @param {object} body
 * @param {string} [advice] For a request that books: what is safe after a lost reply.
 * @returns {Promise<any>}
 * @throws {Failure} Only if this request has changed nothing. Any other error leaves that open.
 */
export async function call(route, body, advice) {
    try {
        return await post(`/page/${route}`, body);
    } catch (cause) {
        if (cause instanceof Failure && cause.status === TOO_LARGE) {
            throw new Error("this file is too large for the server. Split it, or ask your operator.", { cause });
        }
        if (!(cause instanceof Failure && cause.isUncertain) || cause.status === NOT_SIGNED_IN) {
            throw cause;
        }
        if (cause.status === CONFLICT) {
            throw new Error(cause.message, { cause });
        }
        throw new Error(advice ? `there was no answer, so this may or may not be done. ${advice}`
            : "the bank does not answer. Try again later, or ask your operator.", { cause });
    }
}
