import type { Patches } from 'mutative';
import type { Runtime } from '../kernel/runtime';
import type { Catalogue } from '../lab/catalogue';
import type { LabFiles } from '../lab/format/files';
import type { Sheet, ShownGoal } from '../lab/grading/sheet';
import type { LabHost } from '../lab/lab-command';
import type { ProcessTable } from '../shell/table';
import type { Offer } from '../shell/tty';
import type { Millis } from '../world/time';
import type { World } from '../world/world';

/**
 * What the foreground of a terminal does; it decides how the clock runs.
 *
 * - `prompt`: waits for the user.
 * - `work`: a command runs or waits for simulated time: the clock hurries.
 * - `realtime`: a program whose pace is its point (`ping`, `watch`, `journalctl -f`): the clock keeps its speed.
 * - `closed`: the shell has ended.
 */
export type TerminalState = 'prompt' | 'work' | 'realtime' | 'closed';

/** A login shell on a tty, as the engine needs it. */
export interface TerminalPort {
  readonly machine: string;
  readonly state: TerminalState;
  /** Keys as a terminal sends them. */
  input(data: string): void;
  resize(columns: number, rows: number): void;
  /** While paused, writes of programs block: the terminal can't keep up. */
  pauseOutput(paused: boolean): void;
  /** The line that is being run in the foreground, else ''. */
  readonly command: string;
  close(): void;
}

export interface TerminalEvents {
  output(data: string): void;
  /** The line that was meant by one typed with the keyboard switched to Hangul. */
  offer(offer: Offer): void;
}

/** A running world, as the engine needs it. */
export interface SimulationPort {
  readonly runtime: Runtime;
  /** Absent where no programs run. */
  readonly processes?: ProcessTable;
  openTerminal(machine: string, columns: number, rows: number, events: TerminalEvents): TerminalPort;
  /** The world as it would be if every terminal were closed now. */
  closed(): World;
  /** Another moment of the world without its terminals, and how it differs from that moment as they left it. */
  goneBack(moment: World): { readonly world: World; readonly patches: Patches };
}

/** Makes simulations; the only thing the engine knows of how rooms are joined. */
export interface SimulationFactory {
  fresh(world: string, seed: number): Promise<World>;
  /** The world that a lab begins in, where it was made beforehand. */
  labStart(lab: string, seed: number): Promise<World | null>;
  /** `lab` answers the command of that name in the terminals. */
  run(world: World, lab: LabHost): SimulationPort;
  /** A world without what runs in its terminals. */
  without(world: World): World;
  /** Runs a copy of a world for a while; rejects when that fails. */
  tryOut(world: World): Promise<void>;
  /** Throws an error with a readable message for text that isn't a saved world. */
  parse(saved: string): World;
}

export type Language = 'ko' | 'en';
export type Translated = Readonly<Record<Language, string>>;

export interface LabSummary {
  readonly id: string;
  readonly title: Translated;
  /** Start world the lab begins from. */
  readonly world: string;
  /** It begins in a world of its own making: another lab's end, or after what was typed before it. */
  readonly prepared: boolean;
}

export type Goal = ShownGoal;

/** `unsettled`: the answer may still change by itself (a cluster that is just forming). */
export interface Verdict {
  readonly goal: string;
  readonly verdict: 'met' | 'unmet' | 'unsettled';
  /** What is missing now; '' when met. */
  readonly reason: Translated;
  /** Of a goal with partial credit that isn't met: the share that is earned. */
  readonly credit?: number;
}

/** One rung of a hint ladder: nudge, diagnosis, command. */
export interface Hint {
  readonly goal: string;
  /** From 0. */
  readonly step: number;
  readonly steps: number;
  readonly text: Translated;
  /** What to type, where this rung tells it. */
  readonly type: { readonly machine: string; readonly text: string } | null;
}

export interface ExamFault {
  readonly id: string;
  readonly title: Translated;
  readonly verdict: 'passed' | 'failed';
  /** What was observed. */
  readonly detail: Translated;
  /** Simulated milliseconds watched. */
  readonly watchedMs: Millis;
}

export interface ExamResult {
  readonly passed: boolean;
  readonly faults: readonly ExamFault[];
}

/** One lab, loaded. */
export interface LabPort {
  readonly id: string;
  /** Machines that get a terminal, first the one to type on. */
  readonly machines: readonly string[];
  readonly goals: readonly Goal[];
  /** The goals in the words of one student's world, and what else is shown of it. */
  sheet?(world: World): Sheet;
  /** The content of a file that is handed out. */
  handout?(world: World, path: string): string | undefined;
  /** Markdown, with the values of that world's student. */
  text(language: Language, world?: World): string;
  start(seed: number): Promise<World>;
  judge(world: World): Promise<readonly Verdict[]>;
  /** The rung `step` of the hint that fits the present state. `goal` null: the first unmet one. */
  hint(world: World, goal: string | null, step: number): Promise<Hint | null>;
  /** Latched goals that this world meets, as far as can be told at once. */
  glimpse(world: World): readonly string[];
  /** Injects faults into forks of the world and watches. `progress` is told after each, and waited for. */
  exam(world: World, progress: (done: number, of: number) => Promise<void>): Promise<ExamResult>;
  /** The moments of one trial in which something happens, from before its fault to its end. */
  film(world: World, trial: string): Promise<readonly [World, ...World[]]>;
}

export interface LabCatalogue {
  readonly labs: readonly LabSummary[];
  load(id: string): Promise<LabPort>;
  files?(id: string): Promise<LabFiles>;
  /** Lists a foreign lab and gives its key. Rejects with LabError. */
  add?(files: LabFiles): Promise<string>;
  registry?(): Promise<LabRegistryPort>;
  /** Where `labs` begins short: adds one of them, or all. */
  loadSummary?(id: string): Promise<void>;
  listAll?(): Promise<void>;
}

/** What a catalogue can do once the lab room is loaded. */
export interface LabRegistryPort {
  readonly catalogue: Catalogue;
  load(id: string): Promise<LabPort>;
  /** Throws LabError. */
  add(files: LabFiles): LabSummary;
  /** Lists a foreign lab whose files are read when it is opened. */
  list(summary: LabSummary, read: () => Promise<LabFiles>): void;
  remove(id: string): void;
}
