import * as z from 'zod/mini';
import { create } from 'zustand';
import { COURSE_EDITIONS, type CourseEdition } from '../../../course/editions';
import { entryOf, setEntry } from '../../../kernel/records';
import { browserStorage } from '../../shared/state/browser-storage';
import { cardSchema, scheduleCard } from './cards';

const KEY = 'quorate.course';
/** Only this many recent answers per question are kept. */
const MARKS_MAX = 4;
const RECENT_MAX = 100;

/** A record keyed by question id. An invalid entry is dropped without losing the others. */
const byQuestion = <T extends z.ZodMiniType>(entry: T) =>
  z.catch(z.record(z.string(), z.catch(z.optional(entry), undefined)), {});

const schema = z.object({
  /** The chapter that was open last. */
  chapter: z.catch(z.nullable(z.string()), null),
  cards: byQuestion(cardSchema),
  /** Whether the most recent predictions and answers were correct. */
  marks: byQuestion(z.array(z.boolean())),
  edition: z.catch(z.optional(z.literal(COURSE_EDITIONS)), undefined),
  /**
   * The explainers that had been passed when they were the only questions, before release 0.4.0. A chapter that was
   * completed with them stays completed.
   */
  passedEarlier: z.catch(z.optional(z.array(z.string())), undefined),
  /** The same for the questions that had been passed before `newQuestions` were added. */
  passedBeforeNew: z.catch(z.optional(z.array(z.string())), undefined),
  /** The keys of the next steps that the learner has declined. */
  skipped: z.catch(z.optional(z.array(z.string())), undefined),
  /** The keys of the steps that were taken or skipped since the learner last read, the latest last. */
  recent: z.catch(z.optional(z.array(z.string())), undefined),
});

export type Progress = z.infer<typeof schema>;

const NONE: Progress = {
  chapter: null,
  cards: {},
  marks: {},
  passedEarlier: [],
  passedBeforeNew: [],
};

export function parseProgress(text: string | null): Progress {
  try {
    const progress = schema.safeParse(JSON.parse(text ?? 'null')).data ?? NONE;
    const passed = Object.keys(progress.cards).filter((id) => entryOf(progress.cards, id)?.passed);
    return {
      ...progress,
      passedEarlier: progress.passedEarlier ?? passed,
      passedBeforeNew: progress.passedBeforeNew ?? passed,
    };
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return NONE;
  }
}

const stored = () => parseProgress(browserStorage.read(KEY));

/** `isSaved` is false if browser storage is unavailable. Progress then lasts until the page is closed. */
export const useProgress = create<Progress & { isSaved: boolean }>()(() => ({ ...stored(), isSaved: true }));

// Follow changes from other tabs, so that they don't overwrite each other's answers.
globalThis.addEventListener?.(
  'storage',
  ({ key }) => key === KEY && useProgress.setState({ ...stored(), isSaved: true }, true),
);

function save(change: Partial<Progress>): void {
  const { isSaved: _, ...progress } = { ...useProgress.getState(), ...change };
  const text = JSON.stringify(progress);
  browserStorage.write(KEY, text);
  useProgress.setState({ ...change, isSaved: browserStorage.read(KEY) === text });
}

const withLast = (keys: readonly string[], added: readonly string[]) => [
  ...keys.filter((key) => !added.includes(key)),
  ...added,
];

export function recordStep(...keys: string[]): void {
  save({ recent: withLast(useProgress.getState().recent ?? [], keys).slice(-RECENT_MAX) });
}

/** Returns a function that takes it back. */
export function recordSkip(keys: readonly string[]): () => void {
  const { skipped = [], recent } = useProgress.getState();
  save({ skipped: withLast(skipped, keys) });
  recordStep(...keys);

  return () => save({ skipped, recent });
}

export function recordChapter(chapter: string): void {
  save(chapter === useProgress.getState().chapter ? {} : { chapter, recent: undefined });
}

export const recordEdition = (edition: CourseEdition) => save({ edition });
export const clearProgress = () => save({ ...NONE, skipped: undefined, recent: undefined });

/** Of a question that both have, the schedule with more reviews behind it stays. What either has passed stays passed. */
export function mergeProgress(ours: Progress, theirs: Progress): Progress {
  const cards = { ...ours.cards };
  const marks = { ...theirs.marks, ...ours.marks };
  for (const [id, card] of Object.entries(theirs.cards)) {
    if (!card) continue;
    const own = entryOf(cards, id) ?? card;
    const isFurther = (card.turn - own.turn || card.due - own.due) > 0;
    setEntry(cards, id, { ...(isFurther ? card : own), passed: card.passed || own.passed });
    if (isFurther) setEntry(marks, id, entryOf(theirs.marks, id));
  }
  const union = (a: string[] = [], b: string[] = []) => [...new Set([...a, ...b])];
  const { chapter, recent } = ours.chapter === null && theirs.chapter !== null ? theirs : ours;
  return {
    chapter,
    recent,
    skipped: theirs.skipped ? union(ours.skipped, theirs.skipped) : ours.skipped,
    edition: ours.edition ?? theirs.edition,
    cards,
    marks,
    passedEarlier: union(ours.passedEarlier, theirs.passedEarlier),
    passedBeforeNew: union(ours.passedBeforeNew, theirs.passedBeforeNew),
  };
}

export const addProgress = (text: string) => save(mergeProgress(useProgress.getState(), parseProgress(text)));

export function recordMark(id: string, right: boolean): void {
  const { marks } = useProgress.getState();
  save({ marks: { ...marks, [id]: [...(entryOf(marks, id) ?? []), right].slice(-MARKS_MAX) } });
}

export function recordAnswer(id: string, turn: number, right: boolean): void {
  const { cards } = useProgress.getState();
  // A question is first met in its chapter, so the learner is reading again.
  if (!entryOf(cards, id)) save({ recent: undefined });

  save({ cards: { ...cards, [id]: scheduleCard(entryOf(cards, id), turn, right, Date.now()) } });
  recordMark(id, right);
}
