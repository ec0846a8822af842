import { getBOMEncoding, TextDecoder } from '@exodus/bytes/encoding-browser.js';

/** A file is in no supported encoding. The message is shown to the user. */
export class EncodingError extends Error {
  override readonly name = 'EncodingError';
}

/** The bytes are Korean in CP949 and a word in Windows-1252, and nothing tells which was meant. */
export class AmbiguousEncodingError extends EncodingError {}

/** Korean has characters that touch no Latin letter. Western text that happens to be valid CP949, like "Größe", has none. */
const KOREAN = /(?<![A-Za-z])\P{ASCII}(?![A-Za-z])/u;

/** Common syllables in bytes, where they do touch Latin letters: two in a row, or one that ends a word, as in "A반". */
const SYLLABLES = /(?:[\xb0-\xc8][\xa1-\xfe]){2}|[A-Za-z][\xb0-\xc8][\xa1-\xfe](?![A-Za-z])/;
/** The bytes of a common syllable that are no pair of Western letters: "김" would be "±è". */
const SYLLABLE_OF_SIGNS = /[\xb0-\xbe][\xa1-\xfe]|[\xbf-\xc8][\xa1-\xbf]/;
/** Any other may be either: "팀A" would be "ÆÀA", and "Çökmez" would be "현kmez". */
const SYLLABLE_OF_LETTERS = /[\xbf-\xc8][\xc0-\xfe]/;
/** Western words in capitals end so, as in "KANKAANPÄÄ". */
const WESTERN_ENDINGS = /(?<=[A-Za-z])(?:Ä[ÄÖß]|Ç[ÀÁÃÉ])/g;

/**
 * Text of a file as people save it: UTF-8, UTF-16, or CP949, in which Korean Windows still saves. Anything else is read
 * leniently as `otherwise`. Lines end with a line feed. Throws EncodingError if there is no `otherwise`, and
 * AmbiguousEncodingError if Windows-1252 fits no better than CP949.
 *
 * No detecting library will do: each misreads short Korean or Western files. The README has the measurements.
 */
export function decodeText(bytes: Uint8Array, otherwise?: 'windows-1252' | 'utf-8'): string {
  const unicode = getBOMEncoding(bytes) ?? unmarkedUtf16(bytes);
  const text = unicode ? strictly(unicode, bytes) : (strictly('utf-8', bytes) ?? korean(bytes));
  if (text === null && !otherwise) throw new EncodingError('the file is neither UTF-8 nor UTF-16 nor CP949 text');
  if (text === null && otherwise === 'windows-1252' && mayBeKorean(bytes))
    throw new AmbiguousEncodingError('the file may be CP949 or Windows-1252 text');

  return (text ?? new TextDecoder(otherwise).decode(bytes)).replace(/\r\n?/g, '\n');
}

function strictly(encoding: string, bytes: Uint8Array): string | null {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    return null;
  }
}

/** The web's name for CP949 is "euc-kr". Node's own decoder of that name lacks most of its syllables. */
function korean(bytes: Uint8Array): string | null {
  const text = strictly('euc-kr', bytes);
  // A Western sign and the letter after it, as in "20°C", can pass for a rare syllable. A common one has two high bytes.
  const hasCommonSyllable = bytes.some((byte, at) => byte >= 0x80 && (bytes[at + 1] ?? 0) >= 0x80);
  if (text === null || !hasCommonSyllable) return null;
  if (KOREAN.test(text)) return text;

  const western = unexplainedWestern(bytes);
  return SYLLABLES.test(western) || SYLLABLE_OF_SIGNS.test(western) ? text : null;
}

const unexplainedWestern = (bytes: Uint8Array) =>
  new TextDecoder('windows-1252').decode(bytes).replace(WESTERN_ENDINGS, '');

const mayBeKorean = (bytes: Uint8Array) =>
  strictly('euc-kr', bytes) !== null && SYLLABLE_OF_LETTERS.test(unexplainedWestern(bytes));

/** UTF-16 that begins with two letters of ASCII has a zero in every second byte. */
function unmarkedUtf16([first, second, third, fourth]: Uint8Array): string | null {
  if (first !== 0 && second === 0 && third !== 0 && fourth === 0) return 'utf-16le';
  if (first === 0 && second !== 0 && third === 0 && fourth !== 0) return 'utf-16be';
  return null;
}
