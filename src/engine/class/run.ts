import * as z from 'zod/mini';
import { faultSchema } from '../../faults/fault';
import { runFormatOf } from '../../kernel/tool-set';
import { canonical } from '../../lab/format/revision';
import { LANGUAGES } from '../../text/translated';
import type { Entry, InputAction, Moment, Origin } from '../replay/input-log';
import { startTimeOf } from '../replay/player';
import { RETIRED_KIND, readAction } from '../replay/stored-input';

/** The compact form of a log in results and lectures. It may come from anybody, so it has a schema. */

const count = z.int().check(z.minimum(0));
const terminal = z.int().check(z.minimum(0), z.maximum(10_000));
const cells = z.int().check(z.minimum(1), z.maximum(2_000));
const kind = z.literal;

const watcherStage = z.object({
  argv: z.readonly(z.array(z.string())),
  env: z.record(z.string(), z.string()),
  cwd: z.string(),
  errors: z.optional(z.enum(['output', 'null'])),
});
const resumption = z.optional(z.object({ cwd: z.string(), watcher: z.optional(z.readonly(z.array(watcherStage))) }));

const action = z.discriminatedUnion('kind', [
  z.object({ kind: kind('open'), terminal, machine: z.string(), columns: cells, rows: cells, resumption }),
  z.object({ kind: kind('close'), terminal }),
  z.object({ kind: kind('keys'), terminal, data: z.string() }),
  z.object({ kind: kind('size'), terminal, columns: cells, rows: cells }),
  z.object({ kind: kind('hold'), terminal, characters: count }),
  z.object({ kind: kind('release'), terminal }),
  z.object({ kind: kind('upload'), terminal, name: z.string(), content: z.base64(), replace: z.boolean() }),
  z.object({ kind: kind('fault'), request: faultSchema }),
  z.object({ kind: kind('customers'), running: z.boolean() }),
  z.object({ kind: kind(RETIRED_KIND) }),
  z.object({ kind: kind('reached'), lab: z.string(), goals: z.readonly(z.array(z.string())) }),
  z.object({ kind: kind('answer'), goal: z.string(), text: z.string() }),
  z.object({
    kind: kind('visit'),
    visit: z.nullable(
      z.object({ machine: z.string(), url: z.string(), form: z.optional(z.string()), trust: z.optional(z.boolean()) }),
    ),
  }),
  z.object({ kind: kind('finish') }),
  z.object({ kind: kind('withhold'), why: z.optional(z.enum(['other-tab', 'copy'])) }),
  z.object({ kind: kind('language'), language: z.enum(LANGUAGES) }),
]);

/** Simulated ms since the previous line; an action, or more keys for the terminal that had the last; the turns, if they matter. */
const line = z.tuple([count, z.union([z.string(), action]), z.optional(count)]);

const cue = z.readonly(z.tuple([terminal, z.nullable(z.string()), count]));

const patch = z.object({
  op: z.enum(['add', 'replace', 'remove']),
  path: z.array(z.union([z.string(), z.number()])),
  value: z.optional(z.unknown()),
});

export const releaseSchema = z.string().check(z.regex(/^[\w.+-]{1,40}$/));

/** One branch: from one jump (undo, fork, reload) to the next. */
const leg = z.object({
  release: z.optional(releaseSchema),
  patches: z.optional(z.array(patch)),
  log: z.array(line),
  /** By the index of their line; the index after the last line is the leg's end. Kept apart so that 0.1.0 can read the lines. */
  cues: z.optional(z.record(z.string(), z.readonly(z.array(cue)))),
  time: count,
  steps: z.optional(count),
});

const LEGS_MAX = 2_000;

const PARTS_MAX = 400;

/** The goals as the user saw them. */
export const outcomeSchema = z.object({
  verdicts: z.record(z.string(), z.enum(['met', 'unmet', 'unsettled'])),
  credits: z.optional(z.record(z.string(), z.number().check(z.minimum(0), z.maximum(1)))),
});

const start = z.object({
  lab: z.nullable(z.string()),
  world: z.string(),
  seed: count,
  tools: z.optional(z.literal('current')),
  revision: z.optional(z.string()),
  setup: z.optional(z.string()),
  shared: z.optional(z.boolean()),
  restored: z.optional(z.boolean()),
});
export const legsSchema = z.array(leg).check(z.minLength(1), z.maxLength(LEGS_MAX));

const earlierWork = z.object({
  start,
  release: z.optional(releaseSchema),
  legs: z.string(),
  worldPrint: z.string(),
  outcome: outcomeSchema,
});

export const runSchema = z.object({
  start: z.extend(start, { earlier: z.optional(z.array(earlierWork).check(z.minLength(1), z.maxLength(PARTS_MAX))) }),
  legs: legsSchema,
});

/** Format 2 is for runs with the current tools, and for nothing else. */
export const formatSchema = z.literal([1, 2]);
export const hasItsFormat = z.refine<{ format: number; run: Run | null }>(
  ({ format, run }) => format <= runFormatOf(run?.start ?? {}),
  { path: ['run', 'start', 'tools'] },
);

export type Run = z.infer<typeof runSchema>;
type Leg = z.infer<typeof leg>;

/** Null if the log begins in a world from a file. */
export function runOf({ branch: { origin, entries, release }, entries: done, time, steps, cues }: Moment): Run | null {
  if ('world' in origin) return null;
  const last: Leg = { release, ...encoded(entries.slice(0, done), cues), time, steps };
  if ('start' in origin) return { start: origin.start, legs: [last] };
  const before = runOf(origin.from);
  return before && { ...before, legs: [...before.legs, { patches: origin.patches as Leg['patches'], ...last }] };
}

export function momentOf({ start, legs }: Run): Moment {
  let from: Moment | undefined;
  for (const leg of legs) {
    const { release, patches, log, cues, time, steps } = leg;
    const origin: Origin = from ? { from, patches } : { start };
    const branch = { origin, entries: entriesOf(leg), release };
    from = { branch, entries: log.length, time, steps, cues: cues?.[log.length] };
  }
  return from as Moment;
}

function encoded(entries: readonly Entry[], cuesAtEnd: Entry['cues']): Pick<Leg, 'log' | 'cues'> {
  let [now, typedIn] = [0, 0];
  const log: Leg['log'] = entries.map(({ time, steps, deed }) => {
    const [wait, short] = [time - now, deed.kind === 'keys' && deed.terminal === typedIn ? deed.data : deed];
    now = time;
    if (deed.kind === 'keys') typedIn = deed.terminal;
    return steps === undefined ? [wait, short] : [wait, short, steps];
  });
  const cues = [...entries.map(({ cues }) => cues), cuesAtEnd].flatMap((each, at) => (each ? [[at, each]] : []));
  return { log, cues: cues.length > 0 ? Object.fromEntries(cues) : undefined };
}

export function entriesOf({ log, cues }: Leg): Entry[] {
  let [time, terminal] = [0, 0];
  return log.map(([wait, short, steps], at) => {
    const deed: InputAction = typeof short === 'string' ? { kind: 'keys', terminal, data: short } : readAction(short);
    time += wait;
    if (deed.kind === 'keys') terminal = deed.terminal;
    return { time, steps, cues: cues?.[at], deed };
  });
}

/**
 * The run with each sequence of letters typed at once, since the times of single keys make up most of a log. A program may
 * depend on those times, so only a replay tells whether it is still the same run.
 */
export function compacted(run: Run): Run {
  const letters = (entry?: Entry) =>
    entry?.deed.kind === 'keys' && entry.steps === undefined && !/[\x00-\x1f]/.test(entry.deed.data)
      ? entry.deed
      : null;
  const legs = run.legs.map((leg) => {
    const entries = entriesOf(leg);
    const joined: Entry[] = [];
    for (const [at, entry] of entries.entries()) {
      const last = joined.at(-1);
      const [before, now] = [letters(last), letters(entry)];
      const countsTurns = (entries[at + 1] ?? leg).steps !== undefined;
      if (!before || before.terminal !== now?.terminal || countsTurns || entry.cues) joined.push(entry);
      else joined[joined.length - 1] = { ...last, time: entry.time, deed: { ...now, data: before.data + now.data } };
    }
    return { ...leg, ...encoded(joined, leg.cues?.[entries.length]) };
  });
  return { ...run, legs };
}

/** All entries of a run, with times counted from its start. */
export function timelineOf({ legs }: Run): Entry[] {
  const entries = legs.flatMap(entriesOf);
  const start = startTimeOf({ entries }) ?? 0;
  return entries.map((entry) => ({ ...entry, time: entry.time - start }));
}

/** The seed and the millisecond of the first Enter or answer. Copies of a run share it and other runs do not. */
export function runIdOf(run: Run): string | null {
  const first = timelineOf(run).find(
    ({ deed }) => deed.kind === 'answer' || (deed.kind === 'keys' && deed.data.includes('\r')),
  );
  return first ? `${run.start.seed}/${first.time}` : null;
}

/** What the student did, without its timing, which compacting and replaying change. */
export const inputOf = (run: Run): string =>
  timelineOf(run)
    .map(({ deed }) => {
      if (deed.kind === 'keys') return deed.data;
      return ['fault', 'answer', 'upload', 'finish'].includes(deed.kind) ? `${canonical(deed)}\r` : '';
    })
    .join('')
    .replace(/(^|\r)[^\r]*$/, '$1');
