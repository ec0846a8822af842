import { type Manifest, together } from '../../kit/family';

/** Package management. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: together('dnf dpkg dpkg-query rpm', async () => (await import('./load')).loadPrograms()),
  completions: together('dnf rpm yum', async () => (await import('./load')).loadCompletions()),
};
