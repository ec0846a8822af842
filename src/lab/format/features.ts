/**
 * What a lab's `format` stands for. A lab keeps the meaning that it was written with, so a release that changes how labs are
 * graded or proved adds a feature here. Other code asks `lab.features`, and never compares format numbers.
 */

/** The first format that has each feature. One that decides a grade must also enter the hash in `revision.ts`. */
export const FIRST_FORMAT = {
  /** `servedAt` must also satisfy the judge's client. */
  judgedClients: 5,
  /** `survives: all` includes reboots, uplinks, slow starts, second faults and dependencies. */
  extendedFaults: 5,
  /** SELinux's labels are enforced, unless the lab says otherwise. */
  labelsByDefault: 6,
  /** Scripts may have `wait#` and `fault#`. */
  scriptDirectives: 7,
  /** The exam ends with the trial `weaknesses`, and `survives` and `noWorse` use every client and scenario. */
  effects: 8,
  /** The trial `weaknesses` also restarts and hangs the nodes, kills servers and probes firewalls. */
  experiments: 9,
  /** A lab may have `promises`, and needs no hints. */
  promises: 10,
  /** The commands of checks and trials run the packaged programs, even if the student has replaced them. */
  packagedPrograms: 10,
  /** The trial `weaknesses` reviews the cluster in the edition that promises use. */
  extendedReview: 10,

  // The prover's demands. Where a lab lacks the feature, an unmet one is only a warning.
  /** No misspelt facts or commands, and goals settle. */
  reviewed: 2,
  /** Hints lead to every goal, so the command of each does something. */
  provenHints: 2,
  /** Every solution survives the exam, and not only the first. */
  allSolutionsExamined: 2,
  provenMutants: 3,
  commandsEnd: 4,
  /** The exam passes as soon as the required goals are met. */
  examFollowsGoals: 5,
  bothToolSets: 7,
  /** Equivalent solutions pass, and dropped options and common weakenings are graded by their effect. */
  provenVariants: 8,
} as const;

export type Feature = keyof typeof FIRST_FORMAT;
export type Features = Readonly<Record<Feature, boolean>>;

/** The newest lab format. */
export const LAB_FORMAT = Math.max(...Object.values(FIRST_FORMAT));

export function featuresOf({ format = 1 }: { readonly format?: number }): Features {
  return Object.fromEntries(Object.entries(FIRST_FORMAT).map(([name, first]) => [name, format >= first])) as Features;
}

/** Whether the machines of a `lab.yaml` enforce SELinux's file labels. */
export const enforcesLabels = (file: { readonly format?: number; readonly enforcesLabels?: boolean }): boolean =>
  file.enforcesLabels ?? featuresOf(file).labelsByDefault;
