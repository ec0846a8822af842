/**
 * Files, pipes and arguments are stored as strings. A byte that is not valid UTF-8 is kept as a lone surrogate (0xff
 * becomes U+DCFF), so that binary data survives a pipe and text stays readable.
 */
const RAW = 0xdc00;

/** Whether a code point stands for a byte that isn't UTF-8. */
export function isRaw(code: number): boolean {
  return code >= 0xdc80 && code <= 0xdcff;
}

/** Encodes a single byte as a one-character string. */
export function rawByte(byte: number): string {
  return String.fromCharCode(byte < 0x80 ? byte : RAW + byte);
}

/** Decodes UTF-8, keeping each invalid byte as a lone surrogate. */
export function textOf(bytes: Uint8Array): string {
  const parts: string[] = [];
  let codes: number[] = [];
  for (let at = 0; at < bytes.length;) {
    const size = sequenceLength(bytes, at);
    if (size === 0) codes.push(RAW + (bytes[at++] as number));
    else {
      const code = codePoint(bytes, at, size);
      if (code > 0xffff) codes.push(0xd7c0 + (code >> 10), RAW + (code & 0x3ff));
      else codes.push(code);
      at += size;
    }
    if (codes.length > 8000) {
      parts.push(String.fromCharCode(...codes));
      codes = [];
    }
  }
  parts.push(String.fromCharCode(...codes));
  return parts.join('');
}

/** Returns the length of the UTF-8 sequence at an offset, or 0 if it is invalid. */
function sequenceLength(bytes: Uint8Array, at: number): number {
  const first = bytes[at] as number;
  const size =
    first < 0x80
      ? 1
      : first >= 0xc2 && first < 0xe0
        ? 2
        : (first & 0xf0) === 0xe0
          ? 3
          : first >= 0xf0 && first < 0xf5
            ? 4
            : 0;
  if (size < 2) return size;
  for (let i = 1; i < size; i++) if (((bytes[at + i] ?? 0) & 0xc0) !== 0x80) return 0;
  const code = codePoint(bytes, at, size);
  const isProper =
    size === 2 ||
    (size === 3 ? code >= 0x800 && (code < 0xd800 || code > 0xdfff) : code >= 0x10000 && code <= 0x10ffff);
  return isProper ? size : 0;
}

function codePoint(bytes: Uint8Array, at: number, size: number): number {
  const first = bytes[at] as number;
  if (size === 1) return first;
  let code = first & (0xff >> (size + 1));
  for (let i = 1; i < size; i++) code = (code << 6) | ((bytes[at + i] as number) & 0x3f);
  return code;
}

/** Encodes a string as UTF-8, turning lone surrogates back into the bytes that they stand for. */
export function bytesOf(text: string): Uint8Array {
  if (!/[\udc80-\udcff]/.test(text)) return new TextEncoder().encode(text);
  const bytes: number[] = [];
  for (const character of text) {
    const code = character.codePointAt(0) as number;
    if (code < 0x80) bytes.push(code);
    else if (isRaw(code)) bytes.push(code - RAW);
    else if (code < 0x800) bytes.push(0xc0 | (code >> 6), 0x80 | (code & 0x3f));
    else if (code < 0x10000) bytes.push(0xe0 | (code >> 12), 0x80 | ((code >> 6) & 0x3f), 0x80 | (code & 0x3f));
    else
      bytes.push(0xf0 | (code >> 18), 0x80 | ((code >> 12) & 0x3f), 0x80 | ((code >> 6) & 0x3f), 0x80 | (code & 0x3f));
  }
  return Uint8Array.from(bytes);
}

/** Returns a string's length in UTF-8 bytes. */
export function byteLength(text: string): number {
  if (!/[^\0-\x7f]/.test(text)) return text.length;
  let bytes = 0;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code < 0x80) bytes += 1;
    else if (code < 0x800) bytes += 2;
    else if (code >= 0xd800 && code < 0xdc00) {
      bytes += 4;
      i++;
    } else bytes += isRaw(code) ? 1 : 3;
  }
  return bytes;
}

/** Whether the code unit at an offset stands for a raw byte, rather than being the second half of a surrogate pair. */
function rawAt(text: string, at: number): boolean {
  const before = text.charCodeAt(at - 1);
  return isRaw(text.charCodeAt(at)) && !(before >= 0xd800 && before < 0xdc00);
}

/** Concatenates two strings, reassembling a UTF-8 character whose bytes were split between them. */
export function join(left: string, right: string): string {
  if (right === '' || left === '' || !isRaw(right.charCodeAt(0)) || !rawAt(left, left.length - 1)) return left + right;
  let from = left.length - 1;
  while (from > 0 && left.length - from < 3 && rawAt(left, from - 1)) from--;
  let to = 1;
  while (to < 3 && isRaw(right.charCodeAt(to))) to++;
  return left.slice(0, from) + decodeRawBytes(left.slice(from) + right.slice(0, to)) + right.slice(to);
}

/** Replaces runs of raw bytes that form valid UTF-8 with the characters they encode. */
export function decodeRawBytes(text: string): string {
  return /[\udc80-\udcff]{2}/.test(text) ? textOf(bytesOf(text)) : text;
}

/** Concatenates strings, reassembling UTF-8 characters that were split between them. */
export function joinAll(parts: readonly string[]): string {
  return decodeRawBytes(parts.join(''));
}

/** Like `String.slice`, but with offsets in UTF-8 bytes. */
export function sliceBytes(text: string, from: number, to?: number): string {
  const bytes = bytesOf(text);
  return bytes.length === text.length
    ? text.slice(from, to)
    : textOf(bytes.subarray(...(to === undefined ? [from] : [from, to])));
}

/** Returns `at`, moved back by one if it would split a surrogate pair. */
export function wholeCharacters(text: string, at: number): number {
  const before = text.charCodeAt(at - 1);
  return at > 1 && at < text.length && before >= 0xd800 && before < 0xdc00 ? at - 1 : at;
}

/** Concatenates byte arrays. */
export function concatenated(parts: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(parts.reduce((size, part) => size + part.length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}
