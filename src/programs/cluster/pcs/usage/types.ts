/** A command's synopsis, line by line (the first is what the user types), and what it does. */
export type UsageEntry = readonly [synopsis: readonly string[], explanation: string];

export interface UsageScreen {
  readonly title: string;
  readonly about: string;
  /** Whether an empty line follows `about`. */
  readonly gap: boolean;
  readonly entries: readonly UsageEntry[];
}

/** By section of pcs. */
export type UsageScreens = Readonly<Record<string, UsageScreen>>;
