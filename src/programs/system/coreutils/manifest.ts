import { lazyGroup, type Manifest } from '../../kit/family';

/** Programs of coreutils, grep, findutils and their like. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: lazyGroup(
    '[ arch basename cat chgrp chmod chown column comm cp cut date dir dirname du echo egrep expand expr factor ' +
      'false fgrep file find fmt fold grep head install join ln logname ls mkdir mkfifo mktemp mv nl nproc pr ' +
      'paste printenv printf pwd readlink realpath rev rm rmdir seq shuf sort split stat tac ' +
      'tail tee test touch tr tree true truncate uname unexpand uniq unlink users vdir wc yes',
    async () => (await import('./programs')).programs,
  ),
};
