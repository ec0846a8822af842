import { createHash, randomInt, timingSafeEqual } from 'node:crypto';

/** Without 0, 1, I and O, since people copy codes from a screen. Each character has five bits. */
const ALPHABET = '23456789ABCDEFGHJKLMNPQRSTUVWXYZ';

export const randomCode = (length: number): string =>
  Array.from({ length }, () => ALPHABET[randomInt(ALPHABET.length)]).join('');

export const digestOf = (text: string): Buffer => createHash('sha256').update(text).digest();

export const isSameCode = (given: string, expected: string): boolean =>
  timingSafeEqual(digestOf(given), digestOf(expected));
