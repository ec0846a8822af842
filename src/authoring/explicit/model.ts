/** An exercise as explicit Markdown states it. All of it is plain data. The syntax is in docs/reference/explicit-markdown.md. */
import type { Problem } from '../../lab/format/problem';
import type { Fields } from '../lab-yaml';

/** The explicit Markdown's name among a lab's files. */
export const EXERCISE_FILE = 'exercise.md';

/** The course's clusters that differ only in their number of nodes. */
export const PRACTICE_WORLDS = { pair: 'after-practice-pair', trio: 'after-practice-trio' } as const;

/** In the setting `broken`, it stands for the cluster's failover. */
export const FAILOVER = 'failover';

export const ACTIONS = ['run', 'show', 'fails', 'may-fail'] as const;

/** `settings` puts each `name = value` line in place of the file's own. `add` appends the lines that the file lacks. */
export const WRITE_MODES = ['replace', 'append', 'add', 'settings'] as const;
export type WriteMode = (typeof WRITE_MODES)[number];

/** `any`: another node will do if it fails on the given one. `same`: the node that the last `active` or `standby` found. */
export const NODE_CHOICES = ['any', 'active', 'standby', 'same'] as const;

/** What was guessed: whether a step is played, where, or how its file is written. */
export const DOUBTS = ['run', 'machine', 'write'] as const;
export type Doubt = (typeof DOUBTS)[number];

/** What the words of a fence or a mark say. */
export interface Reading {
  readonly action: (typeof ACTIONS)[number];
  readonly machines: readonly string[];
  readonly node?: (typeof NODE_CHOICES)[number];
  /** Without it, root or whoever `su` has changed to. */
  readonly user?: string;
  /** Root stands in where `user` has no account. Without this, the step fails there. */
  readonly orRoot?: boolean;
  /** The step's text goes into this file. */
  readonly file?: string;
  /** A new file needs none. */
  readonly write?: WriteMode;
  /** Students are told to find the commands themselves. */
  readonly isTask?: boolean;
  /** The lab's text leaves it out, since a sentence describes it. */
  readonly isHidden?: boolean;
  /** The guesses that the author hasn't confirmed. */
  readonly doubts: readonly Doubt[];
}

/** What a step says, wherever it stands. */
export interface StepContent {
  readonly reading: Reading;
  /** `sh` for a command. Any other block is one step, which is a file's text or only shown. */
  readonly language: string;
  /** One command, or a whole block's text. */
  readonly text: string;
  /** The comments above a command. */
  readonly comments: readonly string[];
  /** What is typed at the command's prompts. */
  readonly input: readonly string[];
  /** The output that the author shows. */
  readonly output: readonly string[];
}

export interface ExerciseStep extends StepContent {
  /** Its place in `steps`. */
  readonly index: number;
  /** A `sentence` seems to ask for something, but has no command. It is never played: the author may add a step after it. */
  readonly form: 'block' | 'inline' | 'sentence';
  /** Where its text begins, from 1. */
  readonly line: number;
  /** The line of its fence or mark. */
  readonly wordsLine: number;
  readonly inputLine?: number;
}

/** Some prose, or a block with its input and output. */
export interface Cell {
  readonly kind: 'prose' | 'block';
  readonly line: number;
  /** As they are in the file. */
  readonly lines: readonly string[];
  readonly steps: readonly ExerciseStep[];
}

/** The front matter's field `quorate`. */
export interface Settings {
  /** Present once the whole text has been read, so that its sentences aren't searched for steps again. */
  readonly version?: 1;
  /** A description of the machines. */
  readonly site?: Fields;
  /** A start world of the course, instead of a site. */
  readonly world?: string;
  /** The machines among which `any`, `active` and `standby` choose. */
  readonly nodes?: readonly string[];
  /** The nodes that the import found and the names that it made up, until the author accepts them. */
  readonly invented?: readonly string[];
  /** Some step was guessed since the author last confirmed the plan. */
  readonly unconfirmed?: boolean;
  /** The text of before.sh. */
  readonly before?: string;
  /** What is answered when asked for the password of hacluster. */
  readonly password?: string;
  /** Makes a task of every command that changes something. */
  readonly tasks?: boolean;
  /** What is meant not to work at the end: resources, targets, or `failover`. */
  readonly broken?: readonly string[];
  /** Further items for `exempt` in lab.yaml. */
  readonly exempt?: readonly string[];
  /** By id: fields that replace those of a proposed goal, a whole new goal, or null to drop one. Any fields take an offer. */
  readonly goals?: Readonly<Record<string, Fields | null>>;
  /** Other solutions that should pass, as scripts. */
  readonly accepted?: readonly string[];
  /** Checksums of the steps, and of the settings that were guessed from them. Those follow the steps until they are edited. */
  readonly guessed?: Readonly<Record<string, string>>;
}

export interface ExplicitExercise {
  readonly title?: string;
  /** In minutes. */
  readonly duration?: number;
  readonly settings: Settings;
  readonly cells: readonly Cell[];
  readonly steps: readonly ExerciseStep[];
  /** Wrong settings, and fences that don't say enough. Nothing is built while there are any. */
  readonly problems: readonly Problem[];
}

export type Correction =
  /** Also settles the doubts about what it sets. A field that is given as undefined is removed. */
  | { readonly kind: 'reading'; readonly steps: readonly number[]; readonly reading: Partial<Reading> }
  /** Accepts every reading, except how an existing file is written, which must be chosen. */
  | { readonly kind: 'confirmPlan' }
  | { readonly kind: 'text'; readonly step: number; readonly text: string }
  | { readonly kind: 'input'; readonly step: number; readonly input: readonly string[] }
  /** The command is really the output or the input of the one before it. */
  | { readonly kind: 'isOutput' | 'isInput'; readonly step: number }
  /** The line `output[at]` is really a command. */
  | { readonly kind: 'isCommand'; readonly step: number; readonly at: number }
  /** Adds commands or a file's text after a step. With `isBefore` they come above it, and after -1 first of all. */
  | {
      readonly kind: 'add';
      readonly after: number;
      readonly isBefore?: boolean;
      readonly text: string;
      readonly reading: Partial<Reading>;
    }
  /** Adds them after a line of prose. */
  | { readonly kind: 'insert'; readonly line: number; readonly text: string; readonly reading: Partial<Reading> }
  | { readonly kind: 'remove'; readonly step: number }
  /** Fills a placeholder in every step, and plays those that were waiting for an answer. */
  | { readonly kind: 'value'; readonly placeholder: string; readonly value: string }
  /** A field that is given as undefined is removed, and so guessed again. */
  | { readonly kind: 'settings'; readonly settings: Settings };
