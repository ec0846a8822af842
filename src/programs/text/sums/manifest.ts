import { type Manifest, together } from '../../kit/family';

/** Checksums, and texts that stand for bytes. */
export const manifest: Manifest = {
  programs: together(
    'base32 base64 cksum md5sum sha1sum sha224sum sha256sum sha384sum sha512sum sum',
    async () => (await import('./programs')).programs,
  ),
};
