/** What a backup takes from the engine's database. A new key, or a new field of a mark, doesn't compile until it is listed here. */
import * as z from 'zod/mini';
import { entryOf } from '../../kernel/records';
import type { ExamResult } from '../ports';
import type { LabProgress } from './lab-progress';
import type { Mark } from './marks';
import type { StoredData } from './world-store';

/** A key, or the prefix of a family of keys. */
type KindOf<Key> = Key extends `${infer Prefix}/${string}` ? `${Prefix}/` : Key;

/** The field of the file of all work that holds each key, or why none does. */
export const STORED_KEYS = {
  current: { field: 'backups' },
  way: { field: 'backups' },
  beside: { field: 'backups' },
  'journal/': { field: 'backups' },
  'lab/': { field: 'backups' },
  clusters: { field: 'clusters' },
  marks: { field: 'marks' },
  results: { field: 'results' },
  shelf: { field: 'labs' },
  'files/': { field: 'labs' },
  taskResults: { leftOut: 'The page moves them to its own storage at once.' },
  causes: { leftOut: 'They only spare a search.' },
  'learner/': { leftOut: 'It belongs to another learner.' },
} as const satisfies Record<KindOf<keyof StoredData>, { field: string } | { leftOut: string }>;

/** These describe one browser: its running attempt, exam clocks, learners, versions of a lab and checks. */
type LocalField =
  | 'attempt'
  | 'examEnds'
  | 'sittings'
  | 'gaveUpEarlier'
  | 'isOfOtherLearner'
  | 'rival'
  | 'movedWork'
  | 'declinedWork'
  | 'recheck';

const count = z.int().check(z.minimum(0));
const flag = z.optional(z.literal(true));
const translated = z.object({ en: z.string(), ko: z.string() });
const ids = z.readonly(z.array(z.string()));

const tile = z.looseObject({ id: z.string(), picture: z.string(), name: translated, state: z.string() });
const trials = z.array(z.looseObject({ id: z.string(), title: translated, verdict: z.string(), detail: translated }));
const test = z.looseObject({
  passed: z.boolean(),
  faults: trials,
  unscored: z.optional(trials),
  settled: z.optional(z.object({ now: z.number(), verdicts: z.array(z.object({ goal: z.string() })) })),
  tiles: z.optional(z.array(z.extend(tile, { trials: ids, failures: ids }))),
});

/** Checks what the page needs to draw a value, and keeps the rest as it is. */
const shapedLike = <Value>(shape: z.ZodMiniType) => z.custom<Value>((value) => shape.safeParse(value).success);

export const testSchema = shapedLike<ExamResult>(test);

export const markSchema = z.object({
  met: count,
  of: count,
  done: z.boolean(),
  examPassed: z.boolean(),
  best: z.optional(z.object({ points: z.number(), of: z.number(), passed: z.boolean() })),
  tiles: z.optional(shapedLike<NonNullable<Mark['tiles']>>(z.array(tile))),
  areTilesOutdated: flag,
  survived: z.optional(ids),
  isEarlier: flag,
  challenge: flag,
  tools: z.optional(z.literal('current')),
  gaveUp: flag,
  begunAt: z.optional(count),
  usedAt: z.optional(count),
} satisfies Record<Exclude<keyof Mark, LocalField>, z.ZodMiniType>);

export type PortableMark = z.infer<typeof markSchema>;

/** Achievements add up. What describes the lab's machines comes from the file only if they do too. */
export function mergeMark(progress: LabProgress, lab: string, mark: PortableMark, hasItsMachines: boolean): void {
  const own = entryOf(progress.marks, lab);
  const { met, of, tiles, areTilesOutdated } = hasItsMachines ? mark : (own ?? mark);
  const isEarlier = own?.isEarlier ?? (hasItsMachines || !own ? mark.isEarlier : undefined);
  const { begunAt, usedAt } = hasItsMachines ? { ...own, ...mark } : { ...mark, ...own };
  progress.mark(lab, { ...mark, met, of, tiles, areTilesOutdated, isEarlier, begunAt, usedAt });
}
