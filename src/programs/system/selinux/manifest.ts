import { type Manifest, together } from '../../kit/family';

/** SELinux's booleans and the labels of files. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    ...together('getsebool setsebool', () => import('./booleans')),
    ...together('restorecon semanage', () => import('./labels')),
  },
};
