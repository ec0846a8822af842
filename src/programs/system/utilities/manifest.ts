import { lazyGroup, type Manifest } from '../../kit/family';

/** Small helpers of coreutils, util-linux and hostname. */
export const manifest: Manifest = {
  programs: lazyGroup(
    'cal col colrm dnsdomainname domainname dracut getopt link nologin numfmt rename shred stdbuf tsort uuidgen whereis',
    async () => (await import('./programs')).programs,
  ),
};
