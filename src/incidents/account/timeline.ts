/** Whether one resource served on one node, over time. What the evidence leaves open is `maybe`. */

import type { Run } from '../evidence/run';
import type { Sighting } from '../evidence/sightings';
import { between, byTime, indexAt, lastBefore, NEVER, type Source } from '../evidence/source';
import type { Absence } from '../story/logged-membership';

export type State = 'up' | 'maybe' | 'down';

/** `promoted` asks whether it had that role, `running` whether it ran at all. */
export type Role = 'running' | 'promoted';

export interface Change {
  readonly time: number;
  readonly state: State;
  /** When the cluster noticed or caused it. */
  readonly noticed: number;
  /** For a node that was not lost before, and so may have run until its fencing succeeded, or until it booted. */
  readonly goneBy?: number;
  readonly cause: 'operation' | 'failed-stop' | 'failure' | 'node' | 'sighting';
  readonly sources: readonly Source[];
}

/** A node that was fenced or has booted runs nothing. */
export interface Reset {
  readonly node: string;
  /** When it may first have been so. */
  readonly since: number;
  readonly time: number;
  readonly sources: readonly Source[];
}

/** From `time` on the state holds. If it was another before, it is unknown from `since` on; null is "since it was last known". */
interface Mark extends Change {
  readonly since: number | null;
  /** The state that it implies for the time before, where nothing came earlier. */
  readonly before: State;
}

export interface PlaceEvidence {
  readonly runs: readonly Run[];
  readonly sightings: readonly Sighting[];
  /** The decisions that the scheduler logged show where it believed the resource to be. */
  readonly beliefs: readonly { readonly time: number; readonly isPromoted: boolean }[];
  readonly absences: readonly Absence[];
  readonly resets: readonly Reset[];
  /** The times for which corosync did not get to run on the node. Nor may a monitor have. */
  readonly stalls: readonly { readonly time: number; readonly ms: number }[];
}

/** A monitor takes some time, and the next one begins an interval after its end. */
const MONITOR_SLACK_MS = 1_000;
const PAST = Number.NEGATIVE_INFINITY;

function monitorMark(run: Run, role: Role, { stalls }: PlaceEvidence): Pick<Mark, 'state' | 'since' | 'before'> | null {
  const { result, expected, intervalMs, isRepeat, timeoutMs, tookMs, ended } = run;
  const isAlive = result === 'ok' || result === 'promoted';
  const state = isAlive
    ? role === 'running' || result === 'promoted'
      ? 'up'
      : 'down'
    : result === 'not running'
      ? 'down'
      : 'maybe';
  if (!run.isFailure)
    return isAlive || run.task === 'probe'
      ? { state: state === 'maybe' ? 'down' : state, since: null, before: state === 'up' ? 'up' : 'down' }
      : null;
  if (run.task === 'probe') return { state: 'maybe', since: null, before: 'maybe' };
  const period = (intervalMs ?? 0) + 2 * (timeoutMs ? 0 : (tookMs ?? 0)) + (timeoutMs ?? 0) + MONITOR_SLACK_MS;
  const stalled = between(stalls, ended.earliest - period, ended.latest + MONITOR_SLACK_MS).reduce(
    (sum, { ms }) => sum + ms,
    0,
  );
  const isTimed = isRepeat && intervalMs && (timeoutMs || !result.startsWith('Timed Out'));
  return {
    state,
    since: isTimed ? ended.earliest - period - stalled : null,
    before: role === 'running' || expected === 'promoted' ? 'up' : 'down',
  };
}

function marksOf(run: Run, previous: Run | undefined, role: Role, evidence: PlaceEvidence): Mark[] {
  const { task, isFailure, ended, began, plannedAt, isRecordedOnly, sources } = run;
  const common = {
    time: ended.latest,
    noticed: run.time,
    cause: isFailure ? 'failure' : 'operation',
    sources,
  } as const;
  if (task === 'monitor' || task === 'probe') {
    const mark = monitorMark(run, role, evidence);
    return mark ? [{ ...common, ...mark }] : [];
  }
  const [gains, loses] = role === 'running' ? [['start', 'migrate_from'], ['stop']] : [['promote'], ['stop', 'demote']];
  if (loses.includes(task)) {
    const since = began ?? plannedAt;
    const before = role === 'running' || task === 'demote' ? 'up' : 'down';
    const cause = isFailure ? 'failed-stop' : 'operation';
    // In a history, the beginning is only a lower bound, which may lie before the change that led to the stop.
    const noticed = isRecordedOnly && plannedAt === null && !isFailure ? run.time : (since ?? run.time);
    return [{ ...common, cause, noticed, state: isFailure ? 'maybe' : 'down', since, before }];
  }
  if (!gains.includes(task))
    return task === 'start' ? [{ ...common, state: 'down', since: plannedAt, before: 'down' }] : [];
  // It was not up when this began, whatever was known before. The history keeps only the last of several starts.
  const isGap = isRecordedOnly && plannedAt === null;
  // With stamps of whole seconds, it may seem to begin before the stop that it follows has ended.
  const stopped =
    previous && loses.includes(previous.task) && !isRecordedOnly ? Math.min(previous.ended.latest, ended.latest) : PAST;
  const start = Math.max(stopped, Math.min(began ?? NEVER, ended.earliest));
  const first: Mark = {
    ...common,
    time: start,
    cause: 'operation',
    state: isGap ? 'maybe' : 'down',
    since: isGap ? null : plannedAt,
    before: isGap ? 'maybe' : 'down',
  };
  return [
    first,
    {
      ...common,
      state: isFailure ? 'down' : 'up',
      since: task === 'migrate_from' ? start : ended.earliest,
      before: 'down',
    },
  ];
}

/** An input has whole seconds, so one that is near an operation may be of the time before it. */
const SIGHTING_SLACK_MS = 2_000;

function sightingMarks(
  { runs, sightings, beliefs }: PlaceEvidence,
  role: Role,
): { marks: Mark[]; initial: { time: number; state: State } | undefined } {
  const stateOf = ({ state }: Sighting): State =>
    state === 'promoted' || (state === 'running' && role === 'running') ? 'up' : 'down';
  const changing = runs.filter(({ task, isFailure }) => task !== 'monitor' || isFailure);
  const marks = sightings
    .filter(
      ({ time, isStale }) =>
        !isStale &&
        !between(changing, time - 60_000, time + 600_000).some(
          ({ began, ended }) =>
            time + SIGHTING_SLACK_MS >= (began ?? ended.earliest) && time - SIGHTING_SLACK_MS <= ended.latest,
        ),
    )
    .map(
      (each): Mark => ({
        time: each.time,
        noticed: each.time,
        state: stateOf(each),
        since: null,
        before: stateOf(each),
        cause: 'sighting',
        sources: [each.step],
      }),
    );
  const believed = [
    ...sightings.map((each) => ({ time: each.time, state: stateOf(each) })),
    ...beliefs.map(({ time, isPromoted }) => ({
      time,
      state: role === 'running' || isPromoted ? ('up' as const) : ('down' as const),
    })),
  ];
  return { marks, initial: believed.sort(byTime)[0] };
}

/** For a node that was lost or fenced when nothing was known yet of a resource: it may have run there. */
export const unknownTimeline = ({ time, sources }: Pick<Reset, 'time' | 'sources'>): Change[] => [
  { time: PAST, noticed: PAST, state: 'maybe', cause: 'sighting', sources: [] },
  { time, noticed: time, state: 'maybe', cause: 'node', sources },
];

/** The first change is at minus infinity. */
export function timelineOf(evidence: PlaceEvidence, role: Role): Change[] {
  const { runs, resets, absences } = evidence;
  const sighted = sightingMarks(evidence, role);
  const own = [...runs.flatMap((run, at) => marksOf(run, runs[at - 1], role, evidence)), ...sighted.marks].sort(byTime);
  const [first] = own;
  const isBelievedFirst =
    sighted.initial &&
    sighted.initial.time < (first?.noticed ?? NEVER) + 1_000 &&
    (!first || first.before === 'down') &&
    !runs.some(
      (run) => run.time <= (sighted.initial?.time ?? 0) + 1_000 && (run.task === 'start' || run.task === 'promote'),
    );
  const initial = (isBelievedFirst ? sighted.initial?.state : first?.before) ?? 'down';
  const marks = [
    ...own,
    ...resets.map(({ since: known, time, sources }): Mark => {
      // A node that was lost meanwhile had been there until the token stopped.
      const lost = absences.find(({ from, to }) => from !== null && from <= time && to >= time)?.from;
      const since = lost ?? known;
      return {
        time,
        noticed: Number.isFinite(since) ? since : time,
        ...(lost === undefined && { goneBy: time }),
        since,
        state: 'down',
        before: 'down',
        cause: 'node',
        sources,
      };
    }),
  ].sort(byTime);
  const changes: Change[] = [{ time: PAST, noticed: PAST, state: initial, cause: 'sighting', sources: [] }];
  /** When the present state was last seen to hold. An input only believes that a resource is up. */
  let known = PAST;
  /** When an operation last showed it. */
  let proven = PAST;
  for (const mark of marks) {
    const last = changes.at(-1) as Change;
    if (mark.state !== last.state) {
      const absence = absences.findLast(({ noticed, to }) => noticed <= mark.time && to >= known);
      const fallback = mark.cause === 'failure' ? proven : absence ? (absence.from ?? proven) : known;
      // An excerpt may lack the stop before a start.
      const lacksStop =
        last.state === 'up' &&
        mark.before === 'down' &&
        mark.cause === 'operation' &&
        evidence.sightings.length === 0 &&
        (role === 'running' || (mark === first && runs[0]?.task === 'start'));
      const from = lacksStop ? fallback : (mark.since ?? fallback);
      // A start ends the outage before it, even if nothing shows for how long the resource then ran.
      const since = Math.min(mark.time, Math.max(from, last.time + Number(last.state === 'up')));
      if (last.state !== 'maybe') changes.push({ ...mark, time: since, state: 'maybe' });
      if (mark.state !== 'maybe') changes.push(mark);
    } else if (mark.cause === 'failure' && mark.state !== 'up') {
      // A start that fails makes an outage of what would be the time before an ordinary start.
      changes.push(mark);
    }
    known = mark.time;
    if (mark.cause !== 'sighting') proven = mark.time;
  }
  for (const absence of absences) addDoubt(changes, absence, own);
  return changes;
}

/** While a node is lost, what it ran may or may not have served. What it starts meanwhile, on its side of a split, is up. */
function addDoubt(changes: Change[], { from, noticed, to, sources }: Absence, own: readonly Mark[]): void {
  const proven = lastBefore(own, noticed, ({ cause }) => cause !== 'sighting')?.time ?? PAST;
  // The doubt begins just after the last operation, so that a start still ends the outage before it.
  const start = from ?? proven + 1;
  // A node that returns is probed, so only what is then seen there has survived its absence.
  // A stop shows nothing, since one also follows a probe that failed.
  const next = own[indexAt(own, to)];
  const hasSurvived = next?.before === 'up' && (next.state === 'up' || next.cause === 'failure');
  const first = Math.max(0, indexAt(changes, start) - 1);
  const touched = changes.slice(first, indexAt(changes, to));
  const doubted = touched.flatMap((change, at): Change[] => {
    const end = changes[first + at + 1]?.time ?? NEVER;
    const isStartedSince = change.cause === 'operation' && change.time > noticed;
    if (change.state !== 'up' || end <= start || change.time >= to || isStartedSince) return [change];
    const doubt: Change = {
      time: Math.max(start, change.time),
      noticed: from ?? noticed,
      state: 'maybe',
      cause: 'node',
      sources,
    };
    return [
      ...(change.time < start ? [change] : []),
      doubt,
      ...(to < end && hasSurvived ? [{ ...change, time: to }] : []),
    ];
  });
  changes.splice(first, touched.length, ...doubted);
}
