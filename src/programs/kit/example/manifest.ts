import type { Manifest } from '../family';

/** A minimal family: one command, and a service that logs the greetings at boot. Only the tests load it. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: { greeting: { load: async () => (await import('./greeting')).greeting } },
  completions: { greeting: { load: async () => (await import('./greeting')).completer } },
  services: [{ packages: ['greeting'], load: () => import('./services') }],
};
