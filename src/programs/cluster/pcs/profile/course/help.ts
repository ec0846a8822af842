import type { UsageScreens } from '../../usage/types';

/** The usage screens and capabilities are large downloads that most commands never print. */
export interface HelpProfile {
  readonly screens: () => Promise<UsageScreens>;
  /** The usage of pcs, of a section, or of the section's commands that begin with `words`. */
  readonly usage: (section: string | undefined, words?: readonly string[]) => Promise<string>;
  /** What `pcs --version --full` lists. */
  readonly capabilities: () => Promise<readonly string[]>;
  /** The manual page's section on removed syntax, to which errors refer. */
  readonly changes?: () => Promise<{ heading: string; entries: (readonly [syntax: string, advice: string])[] }>;
}

export function usageFrom(screens: HelpProfile['screens']): HelpProfile['usage'] {
  return async (section, words) => (await import('../../usage/print')).usageText(await screens(), section, words);
}

const screens = async () => (await import('../../usage/screens')).screens;

export const help: HelpProfile = {
  screens,
  usage: usageFrom(screens),
  capabilities: async () => (await import('../../capabilities')).capabilities,
};
