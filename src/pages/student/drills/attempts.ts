import * as z from 'zod/mini';
import { create } from 'zustand';
import { DIFFICULTIES, TOPIC_IDS } from '../../../drills/topics';
import { isBefore, UNVERSIONED_RELEASE } from '../../../kernel/release';
import { browserStorage } from '../../shared/state/browser-storage';

const KEY = 'quorate.drills';
const ATTEMPTS_MAX = 1_000;

export const attemptSchema = z.object({
  /** The key of the drill's lab. */
  lab: z.string(),
  difficulty: z.enum(DIFFICULTIES),
  causes: z.array(z.object({ id: z.string(), topic: z.enum(TOPIC_IDS) })),
  isHinted: z.boolean(),
  /** It was an exam's hidden fault. */
  isOfExam: z.optional(z.boolean()),
  /** In which it was begun. Releases up to 1.1 wrote none. */
  release: z.optional(z.string()),
  /** The first way in which it ended. */
  outcome: z.enum(['open', 'solved', 'gave-up']),
});

type StoredAttempt = z.infer<typeof attemptSchema>;

export interface Attempt extends StoredAttempt {
  /** It counts as the last drill of each unit that ends with one of these causes, and is all that the unit's ending asks. */
  readonly endsUnitsOf?: readonly string[];
}

/** Before it, a unit ended with its drill alone. */
const FIRST_RELEASE_WITH_TASKS = '1.3.0';

/** The causes that ended a unit up to release 1.1, each with one that ends only that unit today. */
const SUCCESSORS = new Map([
  ['disabled-dependency', 'wrong-interface'],
  ['majority-stopped', 'fence-host-map'],
  ['forgotten-ban', 'anti-colocation'],
]);

function readAttempt(entry: unknown): Attempt[] {
  const attempt = attemptSchema.safeParse(entry).data;
  if (!attempt) return [];

  const { release, causes } = attempt;
  const cause = causes[0]?.id;
  if (cause === undefined || !isBefore(release ?? UNVERSIONED_RELEASE, FIRST_RELEASE_WITH_TASKS)) return [attempt];

  const successor = release === undefined ? SUCCESSORS.get(cause) : undefined;
  return [{ ...attempt, endsUnitsOf: successor ? [cause, successor] : [cause] }];
}

/** An invalid entry is dropped without losing the others. */
export function parseAttempts(text: string | null): Attempt[] {
  try {
    const list: unknown = JSON.parse(text ?? '[]');
    return Array.isArray(list) ? list.flatMap(readAttempt) : [];
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return [];
  }
}

const stored = () => ({ attempts: parseAttempts(browserStorage.read(KEY)) });

/** The student's drills, the oldest first. */
export const useAttempts = create<{ attempts: readonly Attempt[] }>()(stored);

// Follow changes from other tabs, so that they don't overwrite each other's results.
globalThis.addEventListener?.('storage', ({ key }) => key === KEY && useAttempts.setState(stored()));

function save(attempts: readonly Attempt[]): void {
  browserStorage.write(KEY, JSON.stringify(attempts));
  useAttempts.setState({ attempts });
}

export const clearAttempts = (): void => save([]);

/** An attempt that has ended here stays as it is. Otherwise a hint that was used in either browser stays used. */
export function mergeAttempts(ours: readonly Attempt[], theirs: readonly Attempt[]): Attempt[] {
  const merged = new Map(ours.map((attempt) => [attempt.lab, attempt]));
  for (const attempt of theirs) {
    const own = merged.get(attempt.lab);
    if (!own || own.outcome === 'open')
      merged.set(attempt.lab, { ...attempt, isHinted: attempt.isHinted || own?.isHinted === true });
  }
  return [...merged.values()];
}

export const addAttempts = (text: string): void =>
  save(mergeAttempts(useAttempts.getState().attempts, parseAttempts(text)));

export function beginAttempt(drill: Omit<Attempt, 'isHinted' | 'outcome'>): void {
  const { attempts } = useAttempts.getState();
  if (attempts.some(({ lab }) => lab === drill.lab)) return;
  save([...attempts, { ...drill, isHinted: false, outcome: 'open' as const }].slice(-ATTEMPTS_MAX));
}

/** An attempt that has ended stays as it is: solving a drill after reading its debrief earns nothing. */
export function updateAttempt(lab: string, change: Partial<Pick<Attempt, 'isHinted' | 'outcome'>>): void {
  const { attempts } = useAttempts.getState();
  save(attempts.map((each) => (each.lab === lab && each.outcome === 'open' ? { ...each, ...change } : each)));
}
