import * as z from 'zod/mini';
import { TOOL_SETS } from '../world/tool-set';
import { FOCUSES } from './focus';
import { PLACEMENT_PARTS } from './placement-parts';

/* Schemas of content/course/contents.yaml and the chapter files. docs/contributors/chapters.md explains them to authors. */

const translated = z.strictObject({ ko: z.string(), en: z.string() });
const names = z._default(z.array(z.string()), []);
/** The number of nodes offered as choices. */
const nodes = z.int();

/** The measurement taken from a run, which answers the explainer's question. */
const gauge = z.union([
  /** The machines on which a resource is active at the end. */
  z.strictObject({ kind: z.enum(['runs', 'promoted']), resource: z.string(), nodes }),
  z.strictObject({ kind: z.enum(['quorate', 'fenced']), nodes }),
  /**
   * Seconds until the first history entry of the kind `event`, or without one the length of the first outage.
   * `yearly`: outages per year, to show as availability.
   */
  z.strictObject({ kind: z.literal('seconds'), event: z.optional(z.string()), yearly: z.optional(z.number()) }),
  /** The resources named in history entries of this kind, in order. */
  z.strictObject({ kind: z.literal('order'), event: z.string() }),
  /** How many of the customers' confirmed orders are not on this machine's copy at the end. */
  z.strictObject({ kind: z.literal('lacks'), machine: z.string() }),
  /** Whether the last command succeeds, or its output. */
  z.strictObject({ kind: z.enum(['works', 'prints']) }),
]);

const setting = z.strictObject({
  /** Replaces `{{knob}}` in the scripts. */
  value: z.string(),
  /**
   * The reading that `because` explains. Tests compare it with the simulation; learners are graded on their own run.
   */
  gives: z.string(),
  /** For tests: text that a command must print, in case the reading could have another cause. */
  shows: z.optional(z.string()),
  because: translated,
});

/** Text in a picture: one string if it is the same in both languages. The first line of a box is its title. */
const label = z.union([z.string(), translated]);

/** A position of a figure's knob. `label` stands on the knob; the command below it shows the value. */
const stop = z.strictObject({ value: z.string(), label });

const explainer = z.strictObject({
  id: z.string(),
  title: translated,
  /** The explainer starts in the world `after-NAME`. */
  after: z.string(),
  story: translated,
  knob: translated,
  /** A slider suits an amount. `cut` is dragged in the picture: each stop lists the nodes beyond it. */
  control: z._default(z.enum(['choice', 'slider', 'cut']), 'choice'),
  /** The knob's positions, in order. They include the value of each setting. By default they are those values. */
  stops: z.optional(z.array(stop).check(z.minLength(3))),
  /** What the picture draws besides the machines, the service and its data, or the one mechanism that it shows. */
  draws: z._default(
    z.array(z.enum(['votes', 'networks', 'fencing', 'storage', 'lanes', ...FOCUSES, ...PLACEMENT_PARTS])),
    [],
  ),
  /** False if no picture shows why the result changes. The explainer is then a question about its commands' output. */
  picture: z.optional(z.literal(false)),
  /** Scripts: `prepare` runs unseen, then `play` is shown. */
  prepare: z._default(z.string(), ''),
  play: z.string(),
  /** Customers place orders from the end of `prepare` on. */
  customers: z.optional(z.boolean()),
  question: translated,
  gauge,
  /** The reader is asked to predict the last setting, whose result is hidden until then. */
  settings: z.array(setting).check(z.minLength(3)),
});

const box = z.strictObject({
  id: z.string(),
  text: label,
  tone: z.optional(z.enum(['good', 'bad', 'warn', 'accent', 'idle'])),
});

const link = z.strictObject({
  from: z.string(),
  to: z.string(),
  style: z._default(z.enum(['arrow', 'both', 'line', 'cut']), 'arrow'),
  text: z.optional(label),
});

const diagram = z.strictObject({
  /** The caption. */
  diagram: translated,
  /** `null` leaves a place empty. */
  rows: z.array(z.array(z.nullable(box))),
  links: z._default(z.array(link), []),
});

/** A note on the first line of an output that matches the regular expression `at`. */
const note = z.extend(translated, { at: z.string() });

const block = z.union([
  translated,
  diagram,
  /** Commands for the reader to type. */
  z.strictObject({ type: z.string() }),
  /** One command, with its recorded output. */
  z.strictObject({ show: z.string(), notes: z.array(note).check(z.minLength(1)) }),
  /** One command as it is written, with its recorded output under each tool set. */
  z.strictObject({ compare: z.string() }),
  /** The id of the explainer whose figure stands here. */
  z.strictObject({ figure: z.string() }),
  /** The id of a command question that is asked here instead of at the chapter's end. */
  z.strictObject({ question: z.string() }),
  /** A side note on where the chapter differs from the lecture slides. */
  z.strictObject({ slides: translated }),
]);

const situation = {
  id: z.string(),
  /** The start world, if it isn't the chapter's. */
  after: z.optional(z.string()),
  /** The tool set, if it isn't the course's. */
  tools: z.optional(z.enum(TOOL_SETS)),
  prepare: z._default(z.string(), ''),
};

const commandQuestion = z.strictObject({
  ...situation,
  task: translated,
  machine: z.string(),
  /** A script whose commands all succeed only after a correct answer. */
  check: z.string(),
  solution: z.string(),
  /** For tests: a plausible answer that must be rejected. */
  wrong: z.string(),
  because: translated,
});

const diagnosis = z.strictObject({
  ...situation,
  /** The command whose recorded output is shown. */
  show: z.string(),
  ask: translated,
  /** The first is correct. */
  choices: z.array(translated).check(z.minLength(3)),
  evidence: note,
});

export const chapterSchema = z.strictObject({
  /** The chapter's commands assume the world `after-NAME`. */
  after: z.string(),
  text: z.array(block),
  mistakes: translated,
  summary: translated,
  explainers: z._default(z.array(explainer), []),
  questions: z._default(z.array(z.union([commandQuestion, diagnosis])), []),
});

const comparedOutputs = z.array(z.strictObject({ tools: z.enum(TOOL_SETS), output: z.string() }));

/** What the simulator printed for a chapter's `show` and `compare` blocks, in order, and for its diagnoses, by id. */
export const outputsSchema = z.strictObject({
  text: z.array(z.string()),
  compared: z.optional(z.array(comparedOutputs)),
  questions: z.record(z.string(), z.string()),
});

const entry = z.strictObject({
  id: z.string(),
  title: translated,
  topic: z.string(),
  /** Time to read the chapter and try its commands, without its labs. */
  minutes: z.int(),
  difficulty: z.enum(['beginner', 'intermediate', 'advanced']),
  /** The chapters that it builds on directly. */
  requires: names,
  /** Search words in both languages, besides the title. */
  keywords: z.array(z.string()),
  /** The slide chapters whose commands this chapter covers. */
  slides: names,
  explainers: names,
  /** Explainers that the chapter is complete without, so that adding one takes nobody's progress away. */
  optionalExplainers: names,
  questions: names,
  /** Questions that came after release 0.5.0, and that a student who had finished the chapter needn't answer. */
  newQuestions: names,
  labs: names,
});

const part = z.strictObject({
  title: translated,
  ticket: names,
  /** The kinds of task that come before the last drill, to be solved without help. */
  tasks: names,
  /** The disasters of the learner's own shop that this part has taught enough for. */
  disasters: names,
  /** Chapters that this part lacked up to release 1.2. Whoever ended it by then needn't do them or their labs. */
  newChapters: names,
  chapters: z.array(entry),
});

export const contentsSchema = z.strictObject({
  topics: z.record(z.string(), translated),
  parts: z.array(part),
  slideLabs: z.array(z.string()),
  exercises2025: z.array(z.strictObject({ page: z.int(), lab: z.string(), replaces: z.optional(z.string()) })),
});

export const practiceSchema = z.record(
  z.string(),
  z.strictObject({
    next: z.optional(z.enum(['task', 'drill'])),
    /** The English heading of the section that teaches each task. */
    tasks: z._default(z.record(z.string(), z.string()), {}),
    drills: names,
    base: z.optional(z.literal('web')),
    seed: z.optional(z.int()),
  }),
);

export const trackSchema = z.array(z.strictObject({ title: translated, text: translated, labs: z.array(z.string()) }));

export const termSchema = z.strictObject({
  id: z.string(),
  name: translated,
  /** The chapter that teaches the term. */
  chapter: z.string(),
  /** Other names to search by. */
  also: names,
  /** Variants that user text must not contain. */
  avoid: names,
  definition: translated,
});

export type Gauge = z.infer<typeof gauge>;
export type Stop = z.infer<typeof stop>;
export type Explainer = z.infer<typeof explainer>;
/**
 * A chapter of the course. The type is derived from the schema that validates the content, so add a field there.
 */
export type Chapter = z.infer<typeof chapterSchema>;
export type Entry = z.infer<typeof entry>;
export type Term = z.infer<typeof termSchema>;
export type Label = z.infer<typeof label>;
export type Diagram = z.infer<typeof diagram>;
export type Note = z.infer<typeof note>;
export type Block = z.infer<typeof block>;
export type CommandQuestion = z.infer<typeof commandQuestion>;
export type Diagnosis = z.infer<typeof diagnosis>;
export type ComparedOutputs = z.infer<typeof comparedOutputs>;
export type Outputs = z.infer<typeof outputsSchema>;
export type Question = CommandQuestion | Diagnosis;
