import { lazyGroup, type Manifest } from '../../kit/family';

/** Package management. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    ...lazyGroup('dnf dpkg dpkg-query rpm', async () => (await import('./load')).loadPrograms()),
    'subscription-manager': { load: async () => (await import('./subscription-manager')).subscriptionManager },
  },
  completions: lazyGroup('dnf rpm yum', async () => (await import('./load')).loadCompletions()),
};
