import { lazyGroup, type Manifest } from '../../kit/family';

/** SELinux's mode, booleans and file labels. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: lazyGroup(
    'chcon getenforce getsebool restorecon selinuxenabled semanage sestatus setenforce setsebool',
    async () => (await import('./programs')).programs,
  ),
};
