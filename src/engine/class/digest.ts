import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';

/** Names a result in the gradebook's records. It is cryptographic, so that nobody can make a result that gets another's grade. */
export const resultDigest = (text: string): string => bytesToHex(sha256(utf8ToBytes(text.trim())));
