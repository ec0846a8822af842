import { lazyGroup, type Manifest } from '../../kit/family';

/** Checksums, and texts that stand for bytes. */
export const manifest: Manifest = {
  programs: lazyGroup(
    'base32 base64 cksum md5sum sha1sum sha224sum sha256sum sha384sum sha512sum sum',
    async () => (await import('./programs')).programs,
  ),
};
