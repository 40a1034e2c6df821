// The data of a znode as people read them. The member's search decodes them in the same way (ShownForms).
import { useEffect, useState } from './lib/preact.js';
import { asText, fromBase64 } from './bytes.js';

export const MOST_UNPACKED = 4 << 20; // bytes
const PIECE = 2048; // a browser unpacks each piece whole, and it can grow a thousandfold
const ZLIB = [0x01, 0x5e, 0x9c, 0xda];

/** What a user can choose for data that are not UTF-8: the superset that browsers use, and the usual name. */
export const ENCODINGS = [
    ['gb18030', 'GBK'],
    ['windows-1252', 'Latin-1'],
];

/**
 * @typedef {object} Readable
 * @property {Uint8Array<ArrayBuffer>} stored
 * @property {Uint8Array<ArrayBuffer>} bytes unpacked
 * @property {string} [packing] gzip or zlib
 * @property {boolean} [isCut] whether `bytes` are only the beginning
 * @property {boolean} [isDamaged] whether they begin like gzip, but cannot be unpacked
 * @property {string} [text] missing for binary data
 * @property {boolean} [needsEncoding] whether they are not UTF-8, but may be text in another encoding
 */

/**
 * @param {Uint8Array<ArrayBuffer>} stored
 * @param {CompressionFormat} format
 */
async function unpack(stored, format) {
    let offset = 0;
    const packed = new ReadableStream({
        pull: (out) => (offset < stored.length ? out.enqueue(stored.subarray(offset, (offset += PIECE))) : out.close()),
    });
    const reader = packed.pipeThrough(new DecompressionStream(format)).getReader();
    const pieces = [];
    let length = 0;
    while (length <= MOST_UNPACKED) {
        const { done, value } = await reader.read();
        if (done) break;
        pieces.push(value);
        length += value.length;
    }
    reader.cancel().catch(() => {}); // damage behind the limit does not matter
    const bytes = new Uint8Array(await new Blob(pieces).slice(0, MOST_UNPACKED).arrayBuffer());
    return { bytes, isCut: length > MOST_UNPACKED };
}

/**
 * @param {Uint8Array<ArrayBuffer>} stored
 * @param {string} encoding
 * @returns {Promise<Readable>}
 */
async function read(stored, encoding) {
    const isGzip = stored[0] === 0x1f && stored[1] === 0x8b;
    /** @type {Readable} */
    let result = { stored, bytes: stored };
    if (isGzip || (stored[0] === 0x78 && ZLIB.includes(stored[1]))) {
        result = await unpack(stored, isGzip ? 'gzip' : 'deflate').then(
            (unpacked) => ({ stored, packing: isGzip ? 'gzip' : 'zlib', ...unpacked }),
            () => ({ ...result, isDamaged: isGzip }),
        );
    }
    const text = asText(result.bytes, 'utf-8', result.isCut);
    // Latin-1 has a character for each byte, so only control characters make it fail.
    if (text != null || asText(result.bytes, 'windows-1252') == null) return { ...result, text };
    return { ...result, text: asText(result.bytes, encoding, result.isCut), needsEncoding: true };
}

/** The encoding that the user has chosen last, and the function that chooses another. */
export function useEncoding() {
    const [encoding, setEncoding] = useState(localStorage.getItem('encoding') ?? 'utf-8');
    const choose = (/** @type {string} */ chosen) => {
        localStorage.setItem('encoding', chosen);
        setEncoding(chosen);
    };
    return { encoding, choose };
}

/**
 * Undefined until these data are decoded.
 * @param {string | undefined} base64
 * @param {string} encoding for data that are not UTF-8
 */
export function useReadable(base64, encoding) {
    const [done, setDone] = useState(/** @type {{base64?: string, result?: Readable}} */ ({}));
    useEffect(() => {
        let isWanted = true;
        read(fromBase64(base64), encoding).then((result) => isWanted && setDone({ base64, result }));
        return () => void (isWanted = false);
    }, [base64, encoding]);
    return done.base64 === base64 ? done.result : undefined;
}

/**
 * A token of JSON with its Unicode escapes decoded, unless JSON needs them or they are half of a character.
 * @param {string} token
 */
export const unescaped = (token) =>
    token
        .replace(/\\(?:u([0-9a-f]{4})|.)/gis, (escape, digits) => {
            const character = digits ? String.fromCharCode(parseInt(digits, 16)) : '\\';
            return character < ' ' || character === '"' || character === '\\' ? escape : character;
        })
        .replace(/\p{Cs}/gu, (half) => `\\u${half.charCodeAt(0).toString(16)}`);
