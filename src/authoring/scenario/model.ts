/** A failure scenario, and what is found out about it. Everything here is plain data, which workers can send. */
import type { Fault } from '../../faults/fault';
import type { LabFiles } from '../../lab/format/files';
import type { ActionFile, CheckFile, LabFile } from '../../lab/format/schema';
import type { Language, Translated } from '../../text/translated';
import type { ToolSetName } from '../../world/tool-set';

/** The cluster before it is broken. */
export interface Cluster {
  /** A start world, such as `after-practice-pair`, or the name of `saved`. */
  readonly world: string;
  /** The machines that get a terminal. */
  readonly machines: readonly string[];
  /** A script that leads from the start world to the author's own cluster. */
  readonly lines?: string;
  /** A packed world, as a lab's file, if no lines lead to the author's cluster. */
  readonly saved?: string;
  /** Absent for the course's tools. */
  readonly tools?: ToolSetName;
}

/** A command of the author's that must succeed, for what no difference shows. */
export interface OwnCheck {
  /** What students read of it. */
  readonly text: string;
  readonly command: string;
  /** `service` is the node that runs the first service. */
  readonly on: 'nodes' | 'service' | { readonly machine: string };
}

export interface Ticket {
  readonly title: string;
  /** Markdown, without the title. */
  readonly text: string;
}

export interface Scenario {
  readonly id: string;
  readonly cluster: Cluster;
  /** The script that breaks the cluster. It is empty for a lab that builds something. */
  readonly damage: string;
  readonly repair: string;
  /** Faults that the author has tried or added. They are played besides the common ones. */
  readonly faults: readonly Fault[];
  readonly checks?: readonly OwnCheck[];
  /** The ids of the demands that the author has chosen, by row. Other rows have their defaults. */
  readonly choices: Readonly<Record<string, readonly string[]>>;
  /** The part of `lab.yaml` that grades. It is empty until the clusters have been compared. */
  readonly tests: string;
  readonly tickets: Readonly<Partial<Record<Language, Ticket>>>;
  /** An exercise brings its lab, which then stands for the cluster, the tests and the tickets. */
  readonly files?: LabFiles;
  /** The damage is made old, and the page tells only what a client would notice unless it `showsMore`. Release 1.4 wrote none. */
  readonly puzzle?: { readonly showsMore: boolean };
}

/** The two parts that are recorded. */
export type Part = 'damage' | 'repair';

export type Side = 'broken' | 'repaired';

export interface Outcome {
  readonly isGood: boolean;
  /** A few words: "Both nodes go off". */
  readonly text: Translated;
}

/** Something that students could be asked to achieve. The repaired cluster achieves it. */
export interface Demand {
  readonly id: string;
  readonly text: Translated;
  readonly isDefault: boolean;
  /** It asks for the author's own way, which another right repair needn't take. */
  readonly isLiteral?: boolean;
  /** The broken cluster doesn't achieve it. */
  readonly differs: boolean;
  readonly test: Test;
}

/** How a lab holds students to a demand. */
export type Test =
  | { readonly kind: 'goal'; readonly checks: readonly CheckFile[]; readonly settles?: boolean }
  /** In the row's trial: checks that pass so many seconds after its last action, and a condition for every moment. */
  | { readonly kind: 'trial'; readonly expect: readonly Expectation[]; readonly always?: string }
  /** A trial without a fault. Unlike a goal, it doesn't say what is wrong before the student asks. */
  | { readonly kind: 'inspection'; readonly checks: readonly CheckFile[] }
  | { readonly kind: 'weaknesses'; readonly tolerated: NonNullable<LabFile['tolerated']> };

export type Expectation = CheckFile & { readonly within: number; readonly text?: Translated };

/** Those of the tiles' pictures that a row can have. */
export type RowPicture =
  | 'power'
  | 'powers'
  | 'reboot'
  | 'restart'
  | 'freeze'
  | 'panic'
  | 'standby'
  | 'move'
  | 'kill'
  | 'corosync'
  | 'hang'
  | 'link'
  | 'split'
  | 'isolate'
  | 'bad-link'
  | 'cable'
  | 'bmc'
  | 'disk'
  | 'disk-path'
  | 'quorum-device'
  | 'command'
  | 'review';

/**
 * `differs`: the repair achieves something that the broken cluster doesn't. `kept`: both do well, which must go on.
 * `worse`: only the repaired cluster does badly. `fails`: both do. Of these two, nothing is demanded by default.
 */
type RowGroup = 'worse' | 'differs' | 'kept' | 'fails';

/** A fault on both clusters, or both clusters at rest. */
export interface Row {
  readonly id: string;
  readonly group: RowGroup;
  readonly picture: RowPicture;
  readonly name: Translated;
  readonly broken: Outcome;
  readonly repaired: Outcome;
  readonly demands: readonly Demand[];
  /** The actions of its trial in `lab.yaml`. A row without them is about the cluster at rest, and has no replay. */
  readonly actions?: readonly ActionFile[];
  /** What the repair itself does badly, and students therefore may too. */
  readonly warnings?: readonly Translated[];
  /** Tells the author what a demand means. Students must not read it, since it may name the damage. */
  readonly about?: Translated;
  /** The author's own fault that it plays. */
  readonly fault?: Fault;
  /** The author's own check that it runs. */
  readonly check?: OwnCheck;
  /** Sound changes that are made after the damage. */
  readonly past?: readonly ActionFile[];
  readonly lacksCluster?: boolean;
}

export interface ComparisonProgress {
  readonly done: number;
  readonly of: number;
  /** All rows so far. */
  readonly rows: readonly Row[];
}

/** A recorded line that can't be played, as after the cluster or the damage was changed. */
export interface LineProblem {
  readonly part: Part | 'cluster';
  readonly line: string;
  readonly message: Translated;
}

export interface Comparison {
  readonly rows: readonly Row[];
  /** With `nothing`, no row differs, and the scenario can't be proved. */
  readonly differs: 'under-faults' | 'at-rest' | 'in-settings' | 'nothing';
  /** "Your repair makes a difference when the link is cut". */
  readonly headline: Translated;
  readonly problems: readonly LineProblem[];
}

/** A repairing line that the tests don't hold students to. */
interface LooseLine {
  readonly line: string;
  /** What passes in its place. Absent if the line can be left out. */
  readonly instead?: string;
}

/** A blind recipe that is the cure. Or one that gives up a safeguard, and passes or earns points all the same. */
export interface LazyWay {
  readonly name: Translated;
  readonly outcome: 'cures' | 'passes' | 'earns';
}

export interface ScenarioProof {
  /** The broken start fails, the repair passes, and no recipe passes by giving up a safeguard. */
  readonly holds: boolean;
  /** Both are absent if nothing could be graded. */
  readonly startFails?: boolean;
  readonly repairPasses?: boolean;
  /** What the repair fails, or why the lab can't be read. */
  readonly failures: readonly Translated[];
  readonly loose: readonly LooseLine[];
  /** How many changed repairs were graded. */
  readonly tried: number;
  /** Absent until the blind recipes have been tried, and if there is no damage. */
  readonly lazy?: { readonly tried: number; readonly ways: readonly LazyWay[] };
  /** Most recipes are typed with pcs. On a cluster without it, their failure proves nothing. */
  readonly lacksPcs?: true;
}

export interface ProofProgress {
  readonly done: number;
  readonly of: number;
  /** Known as soon as the start and the repair are graded. `loose` and `tried` grow afterwards. */
  readonly proof?: ScenarioProof;
}
