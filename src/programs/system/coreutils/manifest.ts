import { lazyGroup, type Manifest } from '../../kit/family';

/** coreutils, grep, findutils and other file and text tools. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: lazyGroup(
    '[ arch basename cat chgrp chmod chown column comm cp cut date dir dirname du echo egrep expand expr factor ' +
      'false fgrep file find fmt fold grep head install join link ln logname ls mkdir mkfifo mktemp mv nl nproc ' +
      'numfmt paste pr printenv printf pwd readlink realpath rev rm rmdir seq shred shuf sort split stat stdbuf tac ' +
      'tail tee test touch tr tree true truncate tsort uname unexpand uniq unlink users vdir wc yes',
    async () => (await import('./programs')).programs,
  ),
};
