import { md5 as hash } from '@noble/hashes/legacy.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { memoize } from '../kernel/memoize';

const digestOf = (text: string): string => bytesToHex(hash(utf8ToBytes(text)));

/** A database checks the same small files at every statement, and Pacemaker the same parameters at every transition. */
const rememberedDigestOf = memoize(digestOf, 1000);
const REMEMBERED_LENGTH_MAX = 4096;

/** MD5 of a text's UTF-8 bytes, as 32 hexadecimal digits. Kept apart from digests.ts so that Pacemaker loads no SHA-2. */
export const md5 = (text: string): string =>
  text.length > REMEMBERED_LENGTH_MAX ? digestOf(text) : rememberedDigestOf(text);
