import type { Rung as Hint } from '../explain/ladder';
import type { Patches } from '../kernel/patches';
import type { Pause, Runtime } from '../kernel/runtime';
import type { Catalogue } from '../lab/catalogue';
import type { LabFiles } from '../lab/format/files';
import type { Lab } from '../lab/format/model';
import type { Difficulty, StageSubject } from '../lab/format/schema';
import type { DisplayedGoal, LabDisplay, LabMode } from '../lab/grading/display';
import type { Evidence } from '../lab/grading/evidence';
import type { ExamProgress } from '../lab/grading/exam';
import type { Verdict } from '../lab/grading/goals';
import type { TrialResult } from '../lab/grading/trial';
import type { LabHost } from '../lab/lab-command';
import type { Part } from '../lab/steps/outline';
import type { Resumption } from '../shell/resumption';
import type { RunningProcess } from '../shell/running';
import type { ProcessTable } from '../shell/table';
import type { TerminalReader } from '../shell/terminal';
import type { Offer } from '../shell/tty';
import type { EditorText } from '../simulation/editor-texts';
import type { Language, Translated } from '../text/translated';
import type { TestTile } from '../views/tiles/tile-view';
import type { Millis } from '../world/time';
import type { ToolSetName } from '../world/tool-set';
import type { World } from '../world/world';
import type { PendingWork } from './exam/pending-work';
import type { Settled } from './exam/settling';
import type { ExplainReport } from './explain/report';

/**
 * The state of a terminal's foreground job, which decides how the clock runs.
 *
 * - `prompt`: waiting for the user.
 * - `work`: a command is running or waiting for simulated time. The clock fast-forwards.
 * - `realtime`: a program that is watched live (`ping`, `watch`, `journalctl -f`). The clock keeps its speed.
 * - `closed`: the shell has exited.
 */
export type TerminalState = 'prompt' | 'work' | 'realtime' | 'closed';

/** Where a shell is, and who it acts as. */
export type ShellPort = Readonly<Pick<RunningProcess, 'machineName' | 'cwd' | 'credentials' | 'umask'>>;

/** A login shell on a tty. */
export interface TerminalPort {
  readonly machine: string;
  readonly state: TerminalState;
  readonly reader?: TerminalReader;
  /** Raw terminal input. */
  input(data: string): void;
  resize(columns: number, rows: number): void;
  /** Flow control: while paused, programs block on write. */
  pauseOutput(paused: boolean): void;
  /** The foreground command line, or '' at a prompt. */
  readonly command: string;
  /** The program that the shell started for the foreground job, and when. */
  readonly job?: { readonly program: string; readonly startedAt: Millis };
  /** Since when the foreground job has been waiting for blocked I/O. */
  readonly blockedSince?: Millis;
  /** The shell that the user types into, which after `su` or `ssh` is not the login shell. */
  readonly shell?: ShellPort;
  /** What a terminal in another world would need to go on from here. */
  readonly resumption?: Resumption;
  close(): void;
}

export interface TerminalEvents {
  output(data: string): void;
  /** Suggests the intended command, as for a line typed in Hangul mode, or reports a failure. */
  offer(offer: Offer): void;
}

/** A running world. */
export interface SimulationPort {
  readonly runtime: Runtime;
  /** Absent in test doubles that run no programs. */
  readonly processes?: ProcessTable;
  openTerminal(
    machine: string,
    columns: number,
    rows: number,
    events: TerminalEvents,
    resumption?: Resumption,
  ): TerminalPort;
  /** The world as it would be if every terminal were closed now. */
  closed(): World;
  editorTexts?(): readonly EditorText[];
  /**
   * Prepares an earlier world for use: closes its terminals and carries over the current shell histories. `patches`
   * describe the result relative to that world without its terminals, so that a replay can rebuild it.
   */
  rewindTo(moment: World): { readonly world: World; readonly patches: Patches };
}

/** Creates worlds and simulations. The engine depends on this interface, so that tests can substitute a fake. */
export interface SimulationFactory {
  fresh(world: string, seed: number): Promise<World>;
  /** A lab's prebuilt start world, or null if it has none. */
  labStart(lab: string, seed: number): Promise<World | null>;
  /** Starts a simulation. `lab` serves the `lab` command in its terminals. */
  run(world: World, lab: LabHost): SimulationPort;
  /** The world with all terminal sessions removed. */
  without(world: World): World;
  /** Validates a world in full and runs a copy of it briefly. Rejects if it is damaged or crashes. */
  tryOut(world: World): Promise<void>;
  /** Throws an error with a readable message if the text isn't a saved world. `update` changes it before it is checked. */
  parse(saved: string, update?: (stored: Record<string, unknown>) => unknown): World;
}

export interface LabSummary {
  readonly id: string;
  readonly title: Translated;
  /** Expected minutes of work. */
  readonly duration?: number;
  readonly difficulty?: Difficulty;
  readonly subject?: StageSubject;
  /** Name of the lab's start world. */
  readonly world: string;
  /** The start world needs preparation: another lab's solution, or a set-up script. */
  readonly prepared: boolean;
  /** For a lab that isn't prepared: SELinux's file labels deny access in it. */
  readonly enforcesLabels?: boolean;
  /** The lab's own tool set, if it leaves no choice. */
  readonly tools?: ToolSetName;
  /** The disasters of a built-in staged lab, in their order. */
  readonly disasters?: readonly { readonly id: string; readonly title: Translated }[];
  /** Of the slides or the exercise of a step. Lists of labs leave these out. */
  readonly part?: Part;
  /** Whether an imported lab is a drawn task or exam. Absent if a release before 1.3.0 imported it. */
  readonly hasTasks?: boolean;
  /** The hashes that work in an imported lab records in its `Start`, and a sitting's seed. */
  readonly origin?: { readonly revision: string; readonly setup: string; readonly seed?: number };
}

export type Goal = DisplayedGoal;

export type { Hint };

export interface ExamFault extends TrialResult {
  /** What happened in a trial that failed. It isn't stored. */
  readonly evidence?: Evidence;
  /** The trials that were derived from a promise that was kept. They aren't stored either. */
  readonly tried?: readonly Translated[];
}

export interface ExamResult {
  readonly passed: boolean;
  readonly faults: readonly ExamFault[];
  /** The trials that ran although a required goal was unmet. They earn nothing, and `faults` is then empty. */
  readonly unscored?: readonly ExamFault[];
  /** Absent if no trial ran. */
  readonly tiles?: readonly TestTile[];
  /** Which work was tested: see `workStamp`. It is added when the result is stored. */
  readonly work?: string;
  /** What the test's copy lacked. It isn't stored, because a reload ends that work too. */
  readonly untested?: readonly PendingWork[];
  /** Absent if the cluster was at rest. The page waits for it, also after a reload. */
  readonly settled?: Settled;
}

/** A loaded lab. */
export interface LabPort {
  readonly id: string;
  /** Machines that get a terminal. The first is the one to type on. */
  readonly machines: readonly string[];
  readonly goals: readonly Goal[];
  /** The trials of the exam that count towards points and passing. */
  readonly trials?: LabDisplay['trials'];
  /** Only of a staged lab: its tiles before any test. */
  readonly plannedTiles?: readonly TestTile[];
  readonly passMark?: number;
  readonly topics?: LabDisplay['topics'];
  /** The goals, answers and deadline to display, with the variables of this world's student filled in. */
  display?(world: World): LabDisplay;
  /** The lab as it is defined, with the variables of this world's student filled in. */
  variantFor?(world: World): Lab;
  /** The content of a handout file. */
  handout?(world: World, path: string): string | undefined;
  /** The lab text as Markdown, with the variables of this world's student filled in. */
  text(language: Language, world?: World, mode?: LabMode): string;
  start(seed: number, onProgress?: (done: number, of: number) => void): Promise<World>;
  /** `pause` is awaited now and then if grading takes long. */
  grade(world: World, pause?: Pause): Promise<readonly Verdict[]>;
  /** Like `grade`, but a goal that waits for a slow trial has `isChecking`. */
  gradeQuickly?(world: World, pause?: Pause): Promise<readonly Verdict[]>;
  /** Which of some goals a copy of the world meets when it is left alone, if need be with its faults cleared. */
  goalsMetInTime?(world: World, goals: readonly string[], pause?: Pause): Promise<readonly string[]>;
  /** One step of the hint that fits the world. A null `goal` means the first unmet one, or else a trial that has `failed`. */
  hint(world: World, goal: string | null, step: number, failed?: readonly string[]): Promise<Hint | null>;
  /** The latched goals that this world meets, among those that need no probe. */
  latchedGoalsMet(world: World): readonly string[];
  /** The same, with those that need a probe but no trial. */
  probeLatchedGoals(world: World): Promise<readonly string[]>;
  /** Runs each trial on a copy of the world. `progress` is called and awaited after each. */
  exam(world: World, progress: ExamProgress): Promise<ExamResult>;
}

/** The hints that come from a search of the student's own lines. It is loaded with the first one. */
export interface ExplainerPort {
  /** The hints to show: these in place of the author's, for the goals that have them. */
  withHints(authored: readonly Hint[]): readonly Hint[];
  hint(lab: Lab, goal: string | null, step: number, isForTerminal: boolean): Promise<Hint | null>;
  receive(search: number, report: ExplainReport): void;
  cancel(onlyForTerminal?: boolean): void;
}

export interface LabCatalogue {
  readonly labs: readonly LabSummary[];
  load(id: string): Promise<LabPort>;
  files?(id: string): Promise<LabFiles>;
  /** Adds an imported lab and returns its id. Rejects with LabError. */
  add?(files: LabFiles): Promise<string>;
  registry?(): Promise<LabRegistryPort>;
}

/** Catalogue operations that need the lab reader to be loaded. */
/** What a class server has fixed for one sitting of a lab. */
export interface SittingTerms {
  readonly key: string;
  readonly seed: number;
  readonly tools: ToolSetName;
}

export interface LabRegistryPort {
  readonly catalogue: Catalogue;
  load(id: string): Promise<LabPort>;
  /** Rejects with LabError. */
  add(files: LabFiles, sitting?: SittingTerms): Promise<LabSummary>;
  /** Lists an imported lab whose files are read when it is opened. */
  list(summary: LabSummary, read: () => Promise<LabFiles>): void;
  remove(id: string): void;
}
