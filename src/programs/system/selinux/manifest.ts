import { lazyGroup, type Manifest } from '../../kit/family';

/** SELinux's booleans and the labels of files. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    ...lazyGroup('getsebool setsebool', () => import('./booleans')),
    ...lazyGroup('restorecon semanage', () => import('./labels')),
  },
};
