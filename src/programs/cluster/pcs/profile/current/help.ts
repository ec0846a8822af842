import { type HelpProfile, usageFrom } from '../course/help';

const screens = async () => (await import('./help/screens')).screens;

export const help: HelpProfile = {
  screens,
  usage: usageFrom(screens),
  capabilities: async () => (await import('./help/capabilities')).capabilities,
};
