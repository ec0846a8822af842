import { lazyGroup, type Manifest } from '../../kit/family';

/** SELinux's mode, booleans, file labels and denials. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: lazyGroup(
    'ausearch chcon getenforce getsebool matchpathcon restorecon selinuxenabled semanage sestatus setenforce setsebool',
    async () => (await import('./programs')).programs,
  ),
};
