import { lineDifferences } from './differences';
import { normalise } from './normalise';
import type { RecordedLine, StepOutput } from './recording';

/** One sample of a poll. */
export type Poll = StepOutput;

/** A state that a poll saw, and from when to when. */
interface Seen {
  readonly state: string;
  readonly from: number;
  /** When the next state was first seen. */
  until: number;
  samples: number;
}

/** Fraction of a duration by which two runs may differ. */
const TOLERANCE = 0.2;

function statesOf(polls: readonly Poll[]): Seen[] {
  const seen: Seen[] = [];
  const start = polls[0]?.t ?? 0;
  for (const poll of polls) {
    const state = normalise(`${poll.rc}\n${poll.stdout}${poll.stderr}`);
    const last = seen.at(-1);
    const time = poll.t - start;
    if (last) last.until = time;
    if (last?.state === state) last.samples++;
    else seen.push({ state, from: time, until: time, samples: 1 });
  }
  return seen;
}

/** The longest time between two samples: a shorter state may be seen in one run and missed in the other. */
function longestGap(polls: readonly Poll[]): number {
  let gap = 0;
  for (let i = 1; i < polls.length; i++) gap = Math.max(gap, (polls[i] as Poll).t - (polls[i - 1] as Poll).t);
  return gap;
}

/**
 * Compares two runs of a poll as sequences of distinct states. States may be missed that lasted less than the time
 * between two samples; times of changes may differ by 20 %, or by that time. Null when equal, else what differs.
 */
export function comparePolls(recorded: readonly Poll[], ours: readonly Poll[]): string | null {
  if (ours.length === 0) return 'never polled';
  const gap = Math.max(longestGap(recorded), longestGap(ours));
  const wanted = statesOf(recorded);
  const got = statesOf(ours);
  const lasting = (states: Seen[]) =>
    states.filter((seen, index) => seen.samples > 1 || index === states.length - 1 || seen.until - seen.from > gap);
  const common = align(wanted, got);
  const missing = lasting(wanted).find((seen) => !common.some(([a]) => a === seen));
  if (missing)
    return `a state at ${missing.from.toFixed(1)} s isn't reached:\n${lineDifferences(missing.state, stateAt(got, missing))}`;
  const extra = lasting(got).find((seen) => !common.some(([, b]) => b === seen));
  if (extra)
    return `a state of ours at ${extra.from.toFixed(1)} s isn't in the recording:\n${lineDifferences(stateAt(wanted, extra), extra.state)}`;
  for (const [a, b] of common) {
    const allowed = Math.max(gap, TOLERANCE * a.from);
    if (Math.abs(a.from - b.from) > allowed + 1e-6) {
      const change = lineDifferences(wanted[wanted.indexOf(a) - 1]?.state ?? a.state, a.state);
      return `a state is reached at ${a.from.toFixed(1)} s in the recording, at ${b.from.toFixed(1)} s here:\n${change}`;
    }
  }
  return null;
}

/** Pairs equal states in order (longest common subsequence). */
function align(wanted: Seen[], got: Seen[]): [Seen, Seen][] {
  const lengths = Array.from({ length: wanted.length + 1 }, () => new Array<number>(got.length + 1).fill(0));
  for (let i = wanted.length - 1; i >= 0; i--) {
    for (let j = got.length - 1; j >= 0; j--) {
      const same = (wanted[i] as Seen).state === (got[j] as Seen).state;
      const row = lengths[i] as number[];
      const below = lengths[i + 1] as number[];
      row[j] = same ? (below[j + 1] as number) + 1 : Math.max(below[j] as number, row[j + 1] as number);
    }
  }
  const pairs: [Seen, Seen][] = [];
  let i = 0;
  let j = 0;
  while (i < wanted.length && j < got.length) {
    const [a, b] = [wanted[i] as Seen, got[j] as Seen];
    if (a.state === b.state) {
      pairs.push([a, b]);
      i++;
      j++;
    } else if ((lengths[i + 1]?.[j] ?? 0) >= (lengths[i]?.[j + 1] ?? 0)) i++;
    else j++;
  }
  return pairs;
}

/** The state of one run at the midpoint of a state of the other. */
function stateAt(states: readonly Seen[], { from, until }: Seen): string {
  return states.findLast((seen) => seen.from <= (from + until) / 2)?.state ?? '';
}

/** The recorded polls, one series for each `!poll`, node and command. `at` numbers the `!poll` directives from 0. */
export function recordedPolls(recorded: readonly RecordedLine[]): { at: number; series: Poll[] }[] {
  const all: { at: number; series: Poll[] }[] = [];
  let current = new Map<string, Poll[]>();
  let at = -1;
  let inside = false;
  const last = new Map<string, Poll>();
  for (const line of recorded) {
    if (line.background) continue;
    if (!line.poll) {
      inside = false;
      continue;
    }
    if (!inside) {
      inside = true;
      at++;
      current = new Map();
    }
    const key = `${line.node} ${line.cmd}`;
    const before = last.get(key);
    const poll: Poll = {
      t: line.t,
      node: line.node ?? '',
      cmd: line.cmd ?? '',
      secs: line.secs ?? 0,
      stdout: line.same ? (before?.stdout ?? '') : (line.stdout ?? ''),
      stderr: line.same ? (before?.stderr ?? '') : (line.stderr ?? ''),
      rc: line.rc ?? 0,
    };
    last.set(key, poll);
    const series = current.get(key);
    if (series) series.push(poll);
    else {
      const fresh = [poll];
      current.set(key, fresh);
      all.push({ at, series: fresh });
    }
  }
  return all;
}
