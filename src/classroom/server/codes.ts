import { createHash, createHmac, randomInt, timingSafeEqual } from 'node:crypto';

/** Without 0, 1, I and O, since people copy codes from a screen. Each character has five bits. */
const ALPHABET = '23456789ABCDEFGHJKLMNPQRSTUVWXYZ';

export const randomCode = (length: number): string =>
  Array.from({ length }, () => ALPHABET[randomInt(ALPHABET.length)]).join('');

export const newSecret = (): string => randomCode(26);
export const newInvitation = (): string => randomCode(8);

/** Bytes that look random to anybody who lacks the secret. */
export const derivedBytes = (secret: string, purpose: string): Buffer =>
  createHmac('sha256', secret).update(purpose).digest();

export const derivedCode = (secret: string, purpose: string, length: number): string =>
  Array.from(derivedBytes(secret, purpose).subarray(0, length), (byte) => ALPHABET[byte % ALPHABET.length]).join('');

export const digestOf = (text: string): Buffer => createHash('sha256').update(text).digest();

export const isSameCode = (given: string, expected: string): boolean =>
  timingSafeEqual(digestOf(given), digestOf(expected));
