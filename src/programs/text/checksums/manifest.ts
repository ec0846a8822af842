import { lazyGroup, type Manifest } from '../../kit/family';

/** Checksums and cryptographic digests. */
export const manifest: Manifest = {
  programs: lazyGroup(
    'cksum md5sum sha1sum sha224sum sha256sum sha384sum sha512sum sum',
    async () => (await import('./programs')).programs,
  ),
};
