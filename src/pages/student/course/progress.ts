import * as z from 'zod/mini';
import { create } from 'zustand';
import { browserStorage } from '../../shared/state/browser-storage';
import { answered, cardSchema } from './cards';

const KEY = 'quorate.course';
/** Strengths are about the present: of each explainer so many answers count. */
const MARKS_MAX = 4;

/** By explainer. One damaged entry doesn't take the others with it. */
const each = <T extends z.ZodMiniType>(entry: T) =>
  z.catch(z.record(z.string(), z.catch(z.optional(entry), undefined)), {});

const schema = z.object({
  /** The one that was open last. */
  chapter: z.catch(z.nullable(z.string()), null),
  cards: each(cardSchema),
  /** Whether the latest predictions and answers were right. */
  marks: each(z.array(z.boolean())),
});

export type Progress = z.infer<typeof schema>;

const NONE: Progress = { chapter: null, cards: {}, marks: {} };

export function parseProgress(text: string | null): Progress {
  try {
    return schema.safeParse(JSON.parse(text ?? 'null')).data ?? NONE;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return NONE;
  }
}

const stored = () => parseProgress(browserStorage.read(KEY));

/** `isKept` is false where the browser stores nothing: then all of it lasts as long as the page. */
export const useProgress = create<Progress & { isKept: boolean }>()(() => ({ ...stored(), isKept: true }));

// Else two tabs would write over each other's answers.
globalThis.addEventListener?.('storage', ({ key }) => key === KEY && useProgress.setState(stored()));

function keep(change: Partial<Progress>): void {
  const { chapter, cards, marks } = { ...useProgress.getState(), ...change };
  const text = JSON.stringify({ chapter, cards, marks });
  browserStorage.write(KEY, text);
  useProgress.setState({ ...change, isKept: browserStorage.read(KEY) === text });
}

export const noteChapter = (chapter: string) => keep({ chapter });
export const forgetProgress = () => keep(NONE);

export function noteMark(id: string, right: boolean): void {
  const { marks } = useProgress.getState();
  keep({ marks: { ...marks, [id]: [...(marks[id] ?? []), right].slice(-MARKS_MAX) } });
}

export function noteAnswer(id: string, turn: number, right: boolean): void {
  const { cards } = useProgress.getState();
  keep({ cards: { ...cards, [id]: answered(cards[id], turn, right, Date.now()) } });
  noteMark(id, right);
}
