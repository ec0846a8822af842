import { textOf } from '../../../machine/bytes';

const PADDING = '='.charCodeAt(0);

/** Bytes as characters of an alphabet, each of which stands for so many bits. */
function encoding(alphabet: string, bits: 5 | 6) {
  const group = bits === 6 ? 4 : 8;
  return {
    encode: (bytes: Uint8Array): string => {
      const out = new Uint8Array(group * Math.ceil((8 * bytes.length) / bits / group)).fill(PADDING);
      let at = 0;
      let held = 0;
      let word = 0;
      for (const byte of bytes) {
        word = (word << 8) | byte;
        held += 8;
        while (held >= bits) {
          held -= bits;
          out[at++] = alphabet.charCodeAt((word >> held) & ((1 << bits) - 1));
        }
        word &= (1 << held) - 1;
      }
      if (held > 0) out[at] = alphabet.charCodeAt(word << (bits - held));
      return textOf(out);
    },
    /** What could be read; `isWhole`: that was all of it. */
    decode: (text: string): { text: string; isWhole: boolean } => {
      const bytes = new Uint8Array(text.length);
      let at = 0;
      let held = 0;
      let word = 0;
      const body = /^[^=]*/.exec(text)?.[0] ?? '';
      for (const character of body) {
        const value = alphabet.indexOf(character);
        if (value < 0) return { text: textOf(bytes.subarray(0, at)), isWhole: false };
        word = (word << bits) | value;
        held += bits;
        if (held < 8) continue;
        held -= 8;
        bytes[at++] = word >> held;
        word &= (1 << held) - 1;
      }
      return { text: textOf(bytes.subarray(0, at)), isWhole: text.length % group === 0 };
    },
  };
}

export const base64 = encoding('ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/', 6);
export const base32 = encoding('ABCDEFGHIJKLMNOPQRSTUVWXYZ234567', 5);
