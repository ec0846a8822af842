import type { ScriptStep } from '../../simulation/scripts/script';
import type { Translated } from '../../text/translated';
import type { Lock } from '../../world/lab';
import type { ToolSetName } from '../../world/tool-set';
import type { Pattern } from '../expressions/pattern';
import type { Formula, Predicate } from '../expressions/predicate';
import type { DisasterKind } from './disaster-kinds';
import type { LabFiles } from './files';
import type { PromiseFile } from './promise-schema';
import type { PromisedFault } from './promised-faults';
import type { Path, Source } from './reading/source';
import type {
  ActionFile,
  BehaviourFile,
  Difficulty,
  HandoutFile,
  LabFile,
  ProbeFile,
  StageSubject,
  TopologyFile,
  Trace,
  VariablesFile,
} from './schema';
import type { StressKind } from './stress-kinds';
import type { Values } from './variables';
import type { WeaknessId } from './weakness-ids';

/** A check of what the cluster does. Exactly one check is set. */
export type Behaviour = Omit<
  BehaviourFile,
  'servedAt' | 'survives' | 'brokenBy' | 'unharmed' | 'stillWorks' | 'notReused'
> & {
  readonly notReused?: BehaviourFile['notReused'] & { readonly lab: () => Lab };
  readonly unharmed?: BehaviourFile['unharmed'] & { readonly lab: () => Lab };
  readonly brokenBy?: Extract<BehaviourFile['brokenBy'], { faults: unknown }> & { readonly lab: () => Lab };
  readonly stillWorks?: BehaviourFile['stillWorks'] & { readonly lab: () => Lab };
  readonly survives?: readonly StressKind[];
  /** One entry of a goal's `keeps`. */
  readonly keeps?: { readonly subject: string; readonly lab: () => Lab };
  readonly servedAt?: BehaviourFile['servedAt'] & {
    readonly pattern: Pattern | null;
  };
};

/** Exactly one of `predicate`, `probe`, `behaviour` and `after` is set. */
export interface Check {
  /** Its place in `lab.yaml`. The checks that one entry with `each` stands for share it. */
  readonly path: Path;
  /** The condition or answer, with `$node` filled in. */
  readonly expression: string | null;
  readonly predicate: Predicate | null;
  /** The condition of `always`, which must also have held at every earlier instant. */
  readonly invariant?: string;
  readonly probe: (ProbeFile & { readonly pattern: Pattern | null }) | null;
  readonly behaviour: Behaviour | null;
  /** A check that is made in a copy, after some actions. */
  readonly after?: {
    readonly actions: readonly ActionFile[];
    readonly check: Check;
    readonly isBeforeRestart?: boolean;
  };
  readonly otherwise: Translated | null;
  /** A command of `succeeds`, whose failure is told by quoting it. */
  readonly isQuoted?: true;
  /** The part of its goal's points that it decides. Without one, it decides them all. */
  readonly part?: string;
  /** It may cause faults, so earlier writes reach the disks first. */
  readonly flushesFirst?: boolean;
}

export interface ConditionalCommand {
  readonly when: Predicate;
  readonly machine: string;
  readonly command: string;
}

/** It is no field of its goal, because goals are sent to the page. */
export interface Repair {
  readonly goal: string;
  /** Null: the changes that broke the goal are undone. */
  readonly commands: readonly ConditionalCommand[] | null;
}

export interface Goal {
  readonly id: string;
  readonly level: 'required' | 'extended';
  readonly topic?: string;
  readonly text: Translated;
  readonly checks: readonly Check[];
  readonly settling: Predicate | null;
  readonly latched: boolean;
  readonly weight: number;
  readonly penalty?: number;
  readonly minimumLoss?: number;
  readonly partial: boolean;
  readonly hidden: boolean;
  readonly guard: boolean;
  readonly latent?: true;
  /** Null if the goal is not a question. Without choices, the answer is free text. */
  readonly question: { readonly choices: readonly string[]; readonly tries?: number } | null;
}

export interface HintLadder {
  /** Its index in the `hints` of `lab.yaml`. */
  readonly at: number;
  /** The source of `when`, with `$node` filled in. */
  readonly condition: string | null;
  /** The id of a goal or of a trial. */
  readonly goal: string;
  readonly when: Predicate | null;
  readonly nudge: Translated;
  readonly diagnosis: Translated;
  /** Exactly one of `command` and `do` is set. */
  readonly command?: { readonly machine: string; readonly type: string };
  readonly do?: readonly ActionFile[];
}

/** A weakness that students may leave: anywhere, or only for a resource or on some machines. */
export interface Tolerance {
  readonly weakness: WeaknessId;
  readonly resource?: string;
  readonly on?: readonly string[];
  readonly untilReboot?: boolean;
}

/** What must hold under which faults. */
export interface LabPromise extends PromiseFile {
  /** Its place in `lab.yaml`. */
  readonly path: Path;
  readonly under: PromisedFault[];
  readonly within: number;
  /** The probes of `succeeds`. */
  readonly commands: readonly Check[];
  readonly lab: () => Lab;
}

/** A promise about the lab's customers: they lose no order, and don't wait for long. */
export interface Disaster {
  /** Its place in `lab.yaml`. */
  readonly path: Path;
  readonly under: readonly DisasterKind[];
  readonly within: number;
  readonly chapter?: string;
  /** The student's own test plays it only once the earlier disasters were survived. */
  readonly isStaged: boolean;
  readonly lab: () => Lab;
}

/** One part of the exam: faults, and the conditions that must hold after them. */
export interface Trial {
  readonly id: string;
  readonly title: Translated;
  /** Its points; null if it counts neither towards points nor towards passing. */
  readonly weight: number | null;
  /** The percentage of the earned points that is withheld until it has passed. */
  readonly penalty?: number;
  /** A failure doesn't tell which expectation was missed. */
  readonly isDiscreet?: boolean;
  /** Earlier writes reach the disks before it begins. */
  readonly flushesFirst?: boolean;
  readonly actions: readonly ActionFile[];
  readonly expect: readonly { readonly text: Translated; readonly check: Check; readonly within: number }[];
  /** The trial stands for those that are derived from a promise, and has no actions or expectations. */
  readonly promise?: LabPromise;
  /** The trial stands for the faults that are aimed at the shop, and has no actions or expectations. */
  readonly disaster?: Disaster;
  /** The trial compares the cluster with that of `lab` before its faults, and has no actions or expectations. */
  readonly noWorse?: {
    readonly lab: () => Lab;
    readonly isStrict: boolean;
    readonly after: readonly { readonly when: Predicate; readonly machine: string; readonly command: string }[];
  };
  /** The trial looks for weaknesses that the start of `lab` lacks, and has no actions or expectations. */
  readonly weaknesses?: { readonly lab: () => Lab; readonly tolerated: readonly Tolerance[] };
  /** The trial only repeats the goals of this lab, which tolerates every weakness. */
  readonly samples?: () => Lab;
  /** The trial looks at each service that worked at the start, and has no actions or expectations. */
  readonly stillWorks?: Behaviour['stillWorks'];
  readonly always: { readonly text: Translated; readonly expression: string; readonly predicate: Predicate } | null;
}

export interface Script {
  readonly file: string;
  readonly steps: readonly ScriptStep[];
}

/**
 * A lab, read and compiled for one student's seed.
 *
 * Work with this rather than with lab.yaml: every format is converted to it on reading, so grading need not know how a
 * lab was written.
 */
export interface Lab {
  readonly id: string;
  readonly exercise: string | null;
  readonly title: Translated;
  /** Expected minutes of work. */
  readonly duration: number | undefined;
  readonly difficulty: Difficulty | undefined;
  readonly subject?: StageSubject;
  readonly world: string;
  readonly topology: TopologyFile | null;
  readonly after: string | null;
  /** Of the slides or the exercise of a step. */
  readonly part?: LabFile['part'];
  /** `before.sh`, which runs before the lab begins. */
  readonly before: Script | null;
  readonly machines: readonly string[];
  readonly goals: readonly Goal[];
  readonly repairs: readonly Repair[];
  readonly hints: readonly HintLadder[];
  /** It has hints of its own, or behavioural checks whose diagnosis serves as one. */
  readonly hasHints: boolean;
  /** Students may ask for the cause of a failure in their own work. Tests and drills withhold it. */
  readonly findsCauses: boolean;
  readonly exam: readonly Trial[];
  readonly symptoms: readonly (NonNullable<LabFile['symptoms']>[number] & { readonly pattern: Pattern | null })[];
  readonly handouts: readonly (HandoutFile & { readonly content: string })[];
  readonly faults: readonly ActionFile[];
  readonly minutes: number | null;
  /** The traces of `before.sh` that are removed. */
  readonly aged: readonly Trace[];
  /** The time limit doesn't run while a command waits. */
  readonly freeWaits: boolean;
  /** SELinux denies servers the files that have a wrong label. */
  readonly enforcesLabels: boolean;
  /** The only tool set that the lab is set up and done with. Undefined if students choose. */
  readonly tools?: ToolSetName;
  /** Goals are graded only after the work is handed in, on a restarted copy of the machines. */
  readonly gradeAfterRestart: boolean;
  /** The percentage of the points that passes. */
  readonly passMark: number | undefined;
  readonly topics: NonNullable<LabFile['topics']>;
  readonly customers?: LabFile['customers'];
  readonly locked: readonly Lock[];
  /** A copy for students, which has no solutions. */
  readonly isStudentEdition: boolean;
  /** Markdown. */
  readonly text: Translated;
  /** The Markdown of challenge mode; null if the lab has no such mode. */
  readonly challenge: Translated | null;
  readonly solutions: readonly Script[];
  /** Attempts that must pass. Unlike a solution, they may have steps that nothing checks. */
  readonly rightAttempts: readonly Script[];
  /** Plausible attempts that must not pass. */
  readonly nearMisses: readonly Script[];
  /** Texts by which mutants are left out of the proof. */
  readonly exempt: readonly string[];
  /** Every expression of `lab.yaml`, with its place there. */
  readonly expressions: readonly { readonly path: Path; readonly formula: Formula; readonly predicate: Predicate }[];
  readonly files: LabFiles;
  readonly source: Pick<Source, 'place' | 'problem'>;
  readonly variables: VariablesFile;
  /** The values that were substituted for the variables in all fields above. */
  readonly values: Values;
  /** The same lab with another student's values. Throws LabError. */
  variant(seed: number): Lab;
}
