import { lazyGroup, type Manifest } from '../../kit/family';

/** Postfix, and the program to write and read mail with. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: lazyGroup('postconf postfix postqueue postsuper s-nail sendmail', () =>
    import('./programs').then(({ programs }) => programs),
  ),
  services: [{ packages: ['postfix'], load: () => import('./services') }],
};
