/** The usage screens and capabilities are large downloads that most commands never print. */
export interface HelpProfile {
  /** The usage of pcs, of a section, or of the section's commands that begin with `words`. */
  readonly usage: (section: string | undefined, words?: readonly string[]) => Promise<string>;
  /** What `pcs --version --full` lists. */
  readonly capabilities: () => Promise<readonly string[]>;
}

export const help: HelpProfile = {
  usage: async (section, words) => (await import('../../usage/print')).usageText(section, words),
  capabilities: async () => (await import('../../capabilities')).capabilities,
};
