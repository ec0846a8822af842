import { md5 as hash } from '@noble/hashes/legacy.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';

/** MD5 of a text's UTF-8 bytes, as 32 hexadecimal digits. Kept apart from digests.ts so that Pacemaker loads no SHA-2. */
export const md5 = (text: string): string => bytesToHex(hash(utf8ToBytes(text)));
