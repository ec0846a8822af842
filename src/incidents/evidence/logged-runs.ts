/** The operations that the logs report. A node's own word comes first; for one without a log, the DC's or the CIB's has to do. */

import type { Fact, LogFacts } from '../logs/facts';
import { readDate } from '../logs/stamp';
import type { Operation } from '../logs/wordings';
import { nodesIn } from './plans';
import type { Run } from './run';
import { placeKey } from './sightings';
import { type Bounds, between, boundsOf, byTime, lastBefore } from './source';

const TASKS = /^(start|stop|monitor|probe|promote|demote|migrate_(to|from)|reload(-agent)?)$/;
/** Within this time two nodes log the same operation. */
const SAME_OPERATION_WINDOW_MS = 3_000;
/** A beginning that is older than this belongs to an operation whose result is missing. */
const OPERATION_MS = 4 * 3_600_000;

const keyOf = ({ resource, node, task }: Operation) => `${resource} ${node} ${task}`;

function isFailure(task: string, result: string): boolean {
  if (/^(ok|promoted|OCF_DEGRADED|.*\(degraded\))$/i.test(result)) return false;
  return task !== 'probe' || !/^(not running|not installed|invalid parameter)$/i.test(result);
}

function runOf(fact: Operation & Pick<Fact, 'time' | 'source'>, result: string, ended: Bounds): Run {
  const { resource, node, task, intervalMs, source } = fact;
  return {
    resource,
    node,
    task,
    intervalMs,
    result,
    ended,
    time: Math.max(fact.time, ended.latest - source.blur),
    began: null,
    expected: null,
    reason: '',
    timeoutMs: null,
    tookMs: null,
    step: null,
    plannedAt: null,
    isFailure: isFailure(task, result),
    isRepeat: false,
    isRecordedOnly: false,
    sources: [source],
  };
}

export function loggedRuns(facts: LogFacts): Run[] {
  const runs = facts
    .of('result')
    .filter(({ task, result }) => TASKS.test(task) && !/^(cancelled|pending)/i.test(result))
    .map((fact) => ({
      ...runOf(fact, fact.result, boundsOf(fact.source)),
      reason: fact.reason,
      timeoutMs: fact.timeoutMs,
    }));
  addVerdicts(runs, facts);
  addEchoes(runs, facts);
  addImplied(runs, facts);
  addHistory(runs, facts);
  const repeats = addBeginnings(runs.sort(byTime), facts);
  return runs.filter((run) => !repeats.has(run));
}

function addEchoes(runs: Run[], facts: LogFacts): void {
  const failed = Map.groupBy(runs.filter((run) => run.isFailure).sort(byTime), placeKey);
  const echoed = new Map<string, number>();
  for (const fact of facts.of('failure-echo').filter(({ task }) => TASKS.test(task))) {
    const { time, result, timeoutMs, source } = fact;
    const key = placeKey(fact);
    const [same] = between(failed.get(key) ?? [], time - SAME_OPERATION_WINDOW_MS, time + SAME_OPERATION_WINDOW_MS);
    if (same?.result.startsWith('Timed Out')) same.timeoutMs ??= timeoutMs;
    if (!same && time - (echoed.get(key) ?? 0) > SAME_OPERATION_WINDOW_MS && isFailure(fact.task, result))
      runs.push({ ...runOf(fact, result, boundsOf(source)), timeoutMs });
    echoed.set(key, time);
  }
}

/** The DC confirms a reload as a start, so what was begun last tells them apart. */
function verdictsOf(facts: LogFacts): Fact<'verdict'>[] {
  const begun = new Map<string, string>();
  return facts.of('begin', 'verdict').flatMap((fact) => {
    if (fact.kind === 'verdict')
      return fact.task === 'start' ? { ...fact, task: begun.get(placeKey(fact)) ?? fact.task } : fact;
    if (/^(start|reload)/.test(fact.task)) begun.set(placeKey(fact), fact.task);
    return [];
  });
}

function addVerdicts(runs: Run[], facts: LogFacts): void {
  const own = Map.groupBy(runs, keyOf);
  const heard = new Map<string, number>();
  for (const fact of verdictsOf(facts).filter(({ task }) => TASKS.test(task))) {
    const { time, result, expected, task, source } = fact;
    const isFailed = task === 'probe' ? isFailure(task, result) : result !== expected;
    const near = between(
      own.get(keyOf(fact)) ?? [],
      time - SAME_OPERATION_WINDOW_MS,
      time + SAME_OPERATION_WINDOW_MS,
    ).sort((a, b) => Math.abs(a.time - time) - Math.abs(b.time - time));
    const same = near.find((run) => run.result === result) ?? near.find((run) => run.isFailure === isFailed);
    const isRepeated = time - (heard.get(fact.id) ?? Number.NEGATIVE_INFINITY) < SAME_OPERATION_WINDOW_MS;
    heard.set(fact.id, time);
    if (same) {
      Object.assign(same, {
        expected,
        isFailure: same.isFailure || isFailed,
        intervalMs: same.intervalMs ?? fact.intervalMs,
      });
      if (isFailed && same.sources.length === 1) same.sources.push(source);
    } else if (!isRepeated && result !== 'unknown')
      runs.push({ ...runOf(fact, result, boundsOf(source)), expected, isFailure: isFailed });
  }
}

/**
 * At its usual level the DC logs only the failures on other nodes. An action has succeeded if its transition completed undisturbed,
 * and a start or promotion also if the monitor that follows it was begun. The stop of a move has if its start was begun.
 */
function addImplied(runs: Run[], facts: LogFacts): void {
  const known = Map.groupBy(runs.toSorted(byTime), keyOf);
  const open = new Map<string, Set<Fact<'begin'>>>();
  const disturbed = new Set<string>();
  const succeed = (begin: Fact<'begin'>, { source }: Fact) => {
    open.get(begin.witness)?.delete(begin);
    if (between(known.get(keyOf(begin)) ?? [], begin.time - 1_000, source.time + SAME_OPERATION_WINDOW_MS).length > 0)
      return;
    const run = runOf(begin, 'ok', { earliest: begin.time, latest: boundsOf(source).latest });
    runs.push({ ...run, sources: [begin.source, source] });
  };
  for (const fact of facts.of('begin', 'transition-end', 'transition', 'abort', 'change', 'peer', 'start')) {
    const pending = open.get(fact.witness) ?? new Set();
    open.set(fact.witness, pending);
    if (fact.kind === 'begin') {
      if (!facts.isWhole(fact.witness)) disturbed.add(fact.witness);
      const before = [...pending].filter(
        ({ resource, node, task }) => resource === fact.resource && node === fact.node && task !== 'stop',
      );
      for (const begin of pending) if (isMove(begin, fact, facts)) succeed(begin, fact);
      if (fact.task === 'monitor') for (const begin of before) succeed(begin, fact);
      else if (fact.node !== fact.witness && fact.intervalMs === 0 && /^(start|stop|promote|demote)$/.test(fact.task))
        pending.add(fact);
    } else if (fact.kind === 'abort' || fact.kind === 'change' || fact.kind === 'peer') disturbed.add(fact.witness);
    else {
      if (fact.kind === 'transition-end' && fact.isComplete && !disturbed.has(fact.witness))
        for (const begin of pending) succeed(begin, fact);
      pending.clear();
      disturbed.delete(fact.witness);
    }
  }
}

/** Whether a stop and a start are those of one decision. Different instances of a clone don't wait for each other. */
function isMove(stop: Fact<'begin'>, start: Fact<'begin'>, facts: LogFacts): boolean {
  const { resource, witness } = stop;
  if (stop.task !== 'stop' || start.task !== 'start' || start.resource !== resource || !facts.isWhole(witness))
    return false;
  if (stop.node === start.node) return true;
  const decision = lastBefore(
    facts.of('action'),
    stop.time + 1,
    (action) => action.witness === witness && action.instance.replace(/:\d+$/, '') === resource,
  );
  const nodes = decision ? nodesIn(decision) : [];
  return nodes[0] === stop.node && nodes.at(-1) === start.node;
}

/** Every node's pacemaker.log has the changes of the CIB, and with them the successes on the nodes that have no log. */
function addHistory(runs: Run[], facts: LogFacts): void {
  const known = Map.groupBy(runs.toSorted(byTime), keyOf);
  // The line that records an operation as pending names it, and the one with its result only repeats its transition key.
  const tasks = new Map<string, string>();
  const finished = new Set<string>();
  for (const fact of facts.of('history')) {
    const { id, resource, operation, key, isOk, time, source } = fact;
    if (operation) tasks.set(key, operation);
    const [node, task = ''] = [facts.names.get(id), tasks.get(key)];
    if (!isOk || !node || facts.hasController(node) || finished.has(key) || !/^(start|stop|promote|demote)$/.test(task))
      continue;
    finished.add(key);
    const ran = { resource, node, task, intervalMs: 0 };
    if (
      between(known.get(keyOf(ran)) ?? [], time - SAME_OPERATION_WINDOW_MS, time + SAME_OPERATION_WINDOW_MS).length ===
      0
    )
      runs.push(runOf({ ...ran, time, source }, 'ok', boundsOf(source)));
  }
}

/** Returns the starts that only repeat another: a new DC asks again for one that is under way, and both end together. */
function addBeginnings(runs: readonly Run[], facts: LogFacts): Set<Run> {
  const repeats = new Set<Run>();
  const firstAsked = new Map<Run, number>();
  const begins = Map.groupBy(facts.of('begin'), keyOf);
  const counts = Map.groupBy(facts.of('fail-count'), keyOf);
  const before = new Map<string, Run>();
  for (const run of runs) {
    const key = keyOf(run);
    const previous = before.get(key);
    before.set(key, run);
    const since = between(
      begins.get(key) ?? [],
      Math.max(run.time - OPERATION_MS, previous?.time ?? 0),
      run.ended.latest,
    );
    // The DC and the node both log it.
    const begin = since.find(({ time }) => time > (since.at(-1)?.time ?? 0) - SAME_OPERATION_WINDOW_MS);
    if (run.task !== 'monitor') {
      run.began = begin?.time ?? null;
      const earlier = since.findLast(({ time }) => time < (run.began ?? 0));
      if (earlier && run.task === 'start' && !run.isFailure) firstAsked.set(run, earlier.time);
      if (
        previous &&
        firstAsked.has(previous) &&
        !begin &&
        !run.isFailure &&
        run.time - previous.time < SAME_OPERATION_WINDOW_MS
      ) {
        previous.began = firstAsked.get(previous) ?? null;
        repeats.add(run);
      }
      continue;
    }
    run.intervalMs ??=
      between(counts.get(key) ?? [], run.time - SAME_OPERATION_WINDOW_MS, run.time + SAME_OPERATION_WINDOW_MS)[0]
        ?.intervalMs ?? null;
    // Pacemaker 1.1 logs no first success, so there only the time since the beginning tells.
    const wasJustBegun =
      begin &&
      (previous
        ? begin.time > previous.ended.latest
        : run.time - begin.time < (run.timeoutMs ?? 0) + (run.intervalMs ?? 0));
    run.isRepeat = !wasJustBegun;
  }
  return repeats;
}

/** Since 2.0 the line has the failure's time of day. Its zone may not be the line's, so only what is left of a quarter hour counts. */
function isDatedEarlier({ time, source }: Fact): boolean {
  const [, minutes, seconds] = / at \w+ +\d+ \d\d:(\d\d):(\d\d)/.exec(source.text) ?? [];
  const age = (time - (Number(minutes) * 60 + Number(seconds)) * 1000 + SAME_OPERATION_WINDOW_MS) % 900_000;
  return age > 2 * SAME_OPERATION_WINDOW_MS;
}

/** The failures that only the scheduler's lines tell of, as when the log of a DC is cut down to its warnings. */
export function failuresMet(runs: readonly Run[], facts: LogFacts, zone: number): Run[] {
  const failed = new Set(runs.filter((run) => run.isFailure).map(placeKey));
  const recoveries = facts.of('action').filter(({ verb }) => verb === 'Recover');
  return facts.of('recorded-failure').flatMap((fact) => {
    // Every run lists old failures too. One that is being recovered, and has no other to explain that, is new.
    const isRecovered = between(recoveries, fact.time, fact.time + SAME_OPERATION_WINDOW_MS).some(
      (action) => action.instance.replace(/:\d+$/, '') === fact.resource && nodesIn(action)[0] === fact.node,
    );
    const isFencedFor = between(facts.of('unclean'), fact.time, fact.time + SAME_OPERATION_WINDOW_MS).some(
      ({ node, reason }) =>
        node === fact.node && reason.replace(/:\d+ /, ' ').startsWith(`${fact.resource} failed there`),
    );
    const age = fact.time + zone - (readDate(fact.date) ?? 0);
    const isNew = Math.abs(age) < SAME_OPERATION_WINDOW_MS || ((isRecovered || isFencedFor) && !isDatedEarlier(fact));
    if (!isNew || failed.has(placeKey(fact))) return [];
    failed.add(placeKey(fact));
    const run = runOf(fact, fact.result, boundsOf(fact.source));
    // The date has whole seconds.
    const time = age > 1_000 && age < SAME_OPERATION_WINDOW_MS ? fact.time - age + 999 : run.time;
    return { ...run, time, reason: fact.reason, isFailure: true };
  });
}
