/**
 * What a lab's `format` stands for. A lab keeps the meaning that it was written with, so a release that changes how labs are
 * graded or proved adds a feature here. Other code asks `lab.features`, and never compares formats or releases.
 */
// With their extensions, because the build's configuration imports this file.
import { isBefore, RELEASE } from '../../kernel/release.ts';

/** The first format that has each feature. One that decides a grade must also enter the hash in `revision.ts`. */
const OF_GRADING = {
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
  /** The trial `weaknesses` reviews the cluster with the ruleset of promises. */
  extendedReview: 10,
  /** Every check and promise uses the stress test's own ruleset, in which only what was kept passes. */
  oneJudge: 11,
  /** A `topology` may have its own domain, addresses, cards, disk names, routers, hypervisor and BMCs. */
  sites: 12,
  /** Checks are repeated on each node, from each client and after each takeover, and what is kept is compared whole. */
  everySample: 12,
  /** `state` knows all facts of a machine and compares amounts, and a selector may have alternatives. */
  widerState: 12,
  /** A check may have `after`, `beforeRestart` or `unharmed`, and a goal a `penalty`. */
  taskChecks: 12,
  /** A check that asks for what can't be tried is a mistake. */
  feasibleChecks: 12,
  /** A check may try a whole network or set of nodes, and its outside. */
  boundaryChecks: 13,
  /** `unharmed` fails only for proven harm. Other changes are shown with the result. */
  provenHarm: 13,
  /**
   * Every judge refuses a failover that takes over five minutes, or that a job spoils afterwards. Limits on fencing time
   * hold for every random delay.
   */
  oneAssessment: 13,
  /** A check may have a `part`, and a goal a `repair` and a `minimumLoss`. */
  separatePoints: 13,
  /** A `topology` may have a `distribution`. */
  distributions: 13,
  /** A `topology` may have PDUs, a vCenter, VirtualBox, and what an installer leaves. */
  siteEquipment: 13,
  /** A lab may have `customers`, promises about them, and stages. */
  customers: 14,
  /** A trial without points may cost some when it fails. */
  trialPenalty: 14,
} as const;

/** The prover's demands. Where a lab lacks the feature, an unmet one is only a warning. */
const OF_PROOF = {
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
  /** What a solution builds works at its end, and none of its lines is marked as failed. */
  workingSolutions: 12,
  /** Each command of a chain is needed, and not only the line as a whole. */
  everyCommand: 13,
} as const;

export const FIRST_FORMAT = { ...OF_GRADING, ...OF_PROOF };

/** The first release that has each correction. It applies to labs of every format, but not to earlier results. */
export const FIRST_RELEASE = {
  /** fence_kdump's port is not taken for an unneeded one. */
  agentPorts: '0.13.0',
  /** `survives` fails while the cluster is still reacting. */
  survivalIsFinal: '1.0.0',
  /** The student's cached writes reach the disks before a trial begins. */
  flushedWrites: '1.2.0',
  /** A few unneeded ports don't fail the trial `weaknesses`. */
  sparePorts: '1.3.0',
  /** An exported world doesn't draw the random numbers again with which it was built. */
  freshRandomNumbers: '1.3.0',
  /** Wherever fencing is judged, every device and level that may be used for a node must fence that node alone. */
  everyFenceDevice: '1.4.0',
  /** An exported world loses the lines that its author typed. An earlier result may have recalled one. */
  emptyHistories: '1.4.0',
} as const;

export type Feature = keyof typeof FIRST_FORMAT;
export type Correction = keyof typeof FIRST_RELEASE;
export type Features = Readonly<Record<Feature | Correction, boolean>>;

/** The newest lab format. */
export const LAB_FORMAT = Math.max(...Object.values(FIRST_FORMAT));

interface Formats {
  readonly format?: number;
  readonly grading?: number;
}

/** `release` is the one that a stored result was made with. */
export function featuresOf(_file: Formats, release = RELEASE): Features {
  return Object.fromEntries([
    ...Object.keys(FIRST_FORMAT).map((name) => [name, true]),
    ...Object.entries(FIRST_RELEASE).map(([name, first]) => [name, !isBefore(release, first)]),
  ]);
}
}
