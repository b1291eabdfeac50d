// SHA-256 (FIPS 180-4), for ScriptSha256.cs and for downloads over plain HTTP, which has no WebCrypto. The runtime's
// own is interpreted, and WebCrypto's is asynchronous, which does not suit a hash chain.

const BLOCK_BYTES = 64;

const PRIMES = [2];
for (let candidate = 3; PRIMES.length < 64; candidate += 2) {
    if (PRIMES.every(prime => candidate % prime)) {
        PRIMES.push(candidate);
    }
}

// The first 32 bits of each root's fractional part.
const INITIAL = Int32Array.from(PRIMES.slice(0, 8), prime => Math.sqrt(prime) % 1 * 2 ** 32);
const ROUND_CONSTANTS = Int32Array.from(PRIMES, prime => Math.cbrt(prime) % 1 * 2 ** 32);

const state = new Int32Array(8);
const schedule = new Int32Array(64);

/** The end of a message, with its padding and length. */
const tail = new Uint8Array(2 * BLOCK_BYTES);
const tailView = new DataView(tail.buffer);

/** @param {number} word @param {number} bits */
const rotate = (word, bits) => word >>> bits | word << 32 - bits;

/** Adds one block to the state. @param {Uint8Array} bytes @param {number} offset */
function compress(bytes, offset) {
    for (let i = 0, at = offset; i < 16; i++, at += 4) {
        schedule[i] = bytes[at] << 24 | bytes[at + 1] << 16 | bytes[at + 2] << 8 | bytes[at + 3];
    }
    for (let i = 16; i < 64; i++) {
        const far = schedule[i - 15], near = schedule[i - 2];
        schedule[i] = schedule[i - 16] + (rotate(far, 7) ^ rotate(far, 18) ^ far >>> 3)
            + schedule[i - 7] + (rotate(near, 17) ^ rotate(near, 19) ^ near >>> 10) | 0;
    }
    let a = state[0], b = state[1], c = state[2], d = state[3], e = state[4], f = state[5], g = state[6], h = state[7];
    for (let i = 0; i < 64; i++) {
        const first = h + (rotate(e, 6) ^ rotate(e, 11) ^ rotate(e, 25)) + (e & f ^ ~e & g)
            + ROUND_CONSTANTS[i] + schedule[i] | 0;
        const second = (rotate(a, 2) ^ rotate(a, 13) ^ rotate(a, 22)) + (a & b ^ a & c ^ b & c) | 0;
        h = g, g = f, f = e, e = d + first | 0;
        d = c, c = b, b = a, a = first + second | 0;
    }
    state[0] += a, state[1] += b, state[2] += c, state[3] += d;
    state[4] += e, state[5] += f, state[6] += g, state[7] += h;
}

/** Hashes `length` bytes of `memory` at `source`, and writes the digest to `output` at `target`.
 * @param {Uint8Array} memory @param {number} source @param {number} length @param {number} target
 * @param {Uint8Array} [output] */
export function sha256(memory, source, length, target, output = memory) {
    const rest = length % BLOCK_BYTES, restOffset = source + length - rest;
    state.set(INITIAL);
    for (let offset = source; offset < restOffset; offset += BLOCK_BYTES) {
        compress(memory, offset);
    }

    const tailBytes = rest + 9 > BLOCK_BYTES ? 2 * BLOCK_BYTES : BLOCK_BYTES;
    tail.fill(0);
    for (let i = 0; i < rest; i++) {
        tail[i] = memory[restOffset + i];
    }
    tail[rest] = 0x80;
    tailView.setUint32(tailBytes - 8, length >>> 29);
    tailView.setUint32(tailBytes - 4, length << 3);
    for (let offset = 0; offset < tailBytes; offset += BLOCK_BYTES) {
        compress(tail, offset);
    }

    for (let i = 0; i < 32; i++) {
        output[target + i] = state[i >> 2] >>> 24 - 8 * (i & 3);
    }
}
