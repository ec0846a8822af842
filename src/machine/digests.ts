import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha224, sha256, sha384, sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';

type Hash = (bytes: Uint8Array) => Uint8Array;

const inHex = (hash: Hash) => (bytes: Uint8Array) => bytesToHex(hash(bytes));

/** Returns the SHA-256 digest as an array of bytes. */
export const sha256Bytes = (bytes: Uint8Array | readonly number[]): number[] => [...sha256(Uint8Array.from(bytes))];

/** Hash functions by the name of their coreutils program. Each returns hexadecimal digits. */
export const digests: Readonly<Record<string, (bytes: Uint8Array) => string>> = {
  md5sum: inHex(md5),
  sha1sum: inHex(sha1),
  sha224sum: inHex(sha224),
  sha256sum: inHex(sha256),
  sha384sum: inHex(sha384),
  sha512sum: inHex(sha512),
};
