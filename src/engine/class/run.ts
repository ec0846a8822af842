import * as z from 'zod/mini';
import { faultSchema } from '../../faults/fault';
import type { Entry, InputAction, Moment, Origin } from '../replay/input-log';

/** The way from a start to a moment, flat and short: a log as it travels, and as it may come from anybody. */

const count = z.int().check(z.minimum(0));
const terminal = z.int().check(z.minimum(0), z.maximum(10_000));
const cells = z.int().check(z.minimum(1), z.maximum(2_000));
const kind = z.literal;

const deed = z.discriminatedUnion('kind', [
  z.object({ kind: kind('open'), terminal, machine: z.string(), columns: cells, rows: cells }),
  z.object({ kind: kind('close'), terminal }),
  z.object({ kind: kind('keys'), terminal, data: z.string() }),
  z.object({ kind: kind('size'), terminal, columns: cells, rows: cells }),
  z.object({ kind: kind('hold'), terminal, characters: count }),
  z.object({ kind: kind('release'), terminal }),
  z.object({ kind: kind('fault'), request: faultSchema }),
  z.object({ kind: kind('reached'), lab: z.string(), goals: z.readonly(z.array(z.string())) }),
  z.object({ kind: kind('answer'), goal: z.string(), text: z.string() }),
  z.object({
    kind: kind('visit'),
    visit: z.nullable(
      z.object({ machine: z.string(), url: z.string(), form: z.optional(z.string()), trust: z.optional(z.boolean()) }),
    ),
  }),
  z.object({ kind: kind('language'), language: z.enum(['ko', 'en']) }),
]);

/** Simulated ms since the line before; a deed, or more keys for the terminal that had the last; the turns, where they count. */
const line = z.tuple([count, z.union([z.string(), deed]), z.optional(count)]);

const patch = z.object({
  op: z.enum(['add', 'replace', 'remove']),
  path: z.array(z.union([z.string(), z.number()])),
  value: z.optional(z.unknown()),
});

/** From one jump (undo, fork, reload) to the next. */
const leg = z.object({
  patches: z.optional(z.array(patch)),
  log: z.array(line),
  time: count,
  steps: z.optional(count),
});

const LEGS_MAX = 2_000;

export const runSchema = z.object({
  start: z.object({ lab: z.nullable(z.string()), world: z.string(), seed: count }),
  legs: z.array(leg).check(z.minLength(1), z.maxLength(LEGS_MAX)),
});

export type Run = z.infer<typeof runSchema>;
type Leg = z.infer<typeof leg>;

/** Null where the way begins in a world from a file. */
export function runOf({ branch: { origin, entries }, entries: done, time, steps }: Moment): Run | null {
  if ('world' in origin) return null;
  const last: Leg = { log: linesOf(entries.slice(0, done)), time, steps };
  if ('start' in origin) return { start: origin.start, legs: [last] };
  const before = runOf(origin.from);
  return before && { ...before, legs: [...before.legs, { patches: origin.patches as Leg['patches'], ...last }] };
}

export function momentOf({ start, legs }: Run): Moment {
  let from: Moment | undefined;
  for (const { patches, log, time, steps } of legs) {
    const origin: Origin = from ? { from, patches } : { start };
    from = { branch: { origin, entries: entriesOf(log) }, entries: log.length, time, steps };
  }
  return from as Moment;
}

function linesOf(entries: readonly Entry[]): Leg['log'] {
  let [now, typedIn] = [0, 0];
  return entries.map(({ time, steps, deed }) => {
    const [wait, short] = [time - now, deed.kind === 'keys' && deed.terminal === typedIn ? deed.data : deed];
    now = time;
    if (deed.kind === 'keys') typedIn = deed.terminal;
    return steps === undefined ? [wait, short] : [wait, short, steps];
  });
}

export function entriesOf(log: Leg['log']): Entry[] {
  let [time, terminal] = [0, 0];
  return log.map(([wait, short, steps]) => {
    const deed: InputAction = typeof short === 'string' ? { kind: 'keys', terminal, data: short } : short;
    time += wait;
    if (deed.kind === 'keys') terminal = deed.terminal;
    return { time, steps, deed };
  });
}

/**
 * The run with each row of letters typed at once: the times of single keys are most of a log. A program may have cared
 * for them, so only a replay tells whether it is the same run.
 */
export function hurried(run: Run): Run {
  const letters = (entry?: Entry) =>
    entry?.deed.kind === 'keys' && entry.steps === undefined && !/[\x00-\x1f]/.test(entry.deed.data)
      ? entry.deed
      : null;
  const legs = run.legs.map((leg) => {
    const entries = entriesOf(leg.log);
    const joined: Entry[] = [];
    for (const [at, entry] of entries.entries()) {
      const [before, now] = [letters(joined.at(-1)), letters(entry)];
      const countsTurns = (entries[at + 1] ?? leg).steps !== undefined;
      if (!before || before.terminal !== now?.terminal || countsTurns) joined.push(entry);
      else joined[joined.length - 1] = { time: entry.time, deed: { ...now, data: before.data + now.data } };
    }
    return { ...leg, log: linesOf(joined) };
  });
  return { ...run, legs };
}

/** The seed and the millisecond of the first Enter or answer, which no two people have in common; null before there was one. */
export function birthmarkOf({ start, legs }: Run): string | null {
  const first = legs
    .flatMap(({ log }) => entriesOf(log))
    .find(({ deed }) => deed.kind === 'answer' || (deed.kind === 'keys' && deed.data.includes('\r')));
  return first ? `${start.seed}/${first.time}` : null;
}
