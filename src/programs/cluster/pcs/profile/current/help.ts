import { type HelpProfile, usageFrom } from '../course/help';

const screens = async () => (await import('./help/screens')).screens;

export const help: HelpProfile = {
  screens,
  usage: usageFrom(screens),
  capabilities: async () => (await import('./help/capabilities')).capabilities,
  changes: async () => ({
    heading: 'CHANGES IN PCS-0.12',
    entries: (await import('./removed-syntax')).REMOVED.map(({ syntax, advice }) => [
      `Removed: ${syntax.replaceAll('…', '...')}`,
      advice,
    ]),
  }),
};
