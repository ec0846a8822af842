import { textOf } from '../../../machine/bytes';

const PADDING = '='.charCodeAt(0);

/** An RFC 4648 encoding in which each character of the alphabet stands for `bits` bits. */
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
    /** Decodes up to the first invalid character. `isWhole` is false if the input was invalid or truncated. */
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

export type Encoding = ReturnType<typeof encoding>;

export const base32Encoding = encoding('ABCDEFGHIJKLMNOPQRSTUVWXYZ234567', 5);
export const base64Encoding = encoding('ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/', 6);
