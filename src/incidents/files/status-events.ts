/** The failed actions and the fencing history of a status as events. The fields are named as in crm_mon's XML. */

import type { Source } from '../evidence/source';
import { readStamp } from '../logs/stamp';
import { resultName } from '../result-names';
import type { Secrets } from '../secrets';
import type { FailureEvent, FencingEvent } from '../story/events';

type Fields = Readonly<Record<string, string | undefined>>;

interface Context {
  /** That of the status, for an entry without one. */
  readonly time: number;
  readonly zone: number;
  readonly secrets: Secrets;
}

/** `Fri Dec 25 11:40:18 2026` is of the clock that `zone` tells; `2026-12-25 11:40:18 +09:00` has its own. */
export function timeIn(text: string | undefined, zone: number): number | null {
  const [, day, year] = /^\w{3} (.*) (\d{4})$/.exec(text ?? '') ?? [];
  const stamp = readStamp(`${day ?? text} `);
  return stamp && stamp.wallTime(Number(year)) - (stamp.zone ?? zone);
}

/** The offset of the first time in a status that has one. Its other times, and the logs beside it, are of the same clock. */
export function zoneStatedIn(text: string): number | undefined {
  const stamp = /\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(\.\d+)? [+-]\d\d:\d\d/.exec(text)?.[0];
  return (stamp && readStamp(`${stamp} `)?.zone) || undefined;
}

export function failureEvent(failure: Fields, sources: Source[], { time, zone, secrets }: Context): FailureEvent {
  const [, resource = '', task = '', interval] =
    /^(.+?)(?::\d+)?_((?:migrate_)?[a-z-]+)_(\d+)$/.exec(failure.op_key ?? '') ?? [];
  const [status, result] = [resultName(failure.status ?? ''), resultName(failure.exitstatus ?? '')];
  const timedOut = status === 'Timed Out';
  return {
    ...{ kind: 'failure', time: timeIn(failure['last-rc-change'], zone) ?? time, resource, node: failure.node ?? '' },
    operation: task === 'monitor' && interval === '0' ? 'probe' : task,
    timedOut,
    timeoutMs: (timedOut && Math.round(Number(failure.exec) / 1000) * 1000) || null,
    result: secrets.quote(result),
    expected: task === 'monitor' && result === 'ok' ? 'promoted' : null,
    reason: secrets.quote(failure.exitreason ?? ''),
    sources,
  };
}

export function fencingEvent(fencing: Fields, sources: Source[], { time, zone, secrets }: Context): FencingEvent {
  const { target = '', action = '', client = '', status, completed, delegate, origin } = fencing;
  const at = timeIn(completed, zone) ?? time;
  const isManual = !/^(pacemaker-controld|crmd|$)/.test(client);
  const [isDone, hasFailed] = [status === 'success', status === 'failed'];
  return {
    ...{ kind: 'fencing', time: at, node: target, action, failure: null, ownLog: null, cleanAt: null, devices: [] },
    cause: isManual ? 'client' : 'logged',
    about: isManual ? client.replace(/\..*/, '') : null,
    outcome: isDone ? (delegate === 'a human' ? 'confirmed' : 'done') : hasFailed ? 'failed' : 'unconfirmed',
    decidedBy: origin ?? null,
    by: isDone ? (delegate ?? null) : null,
    doneAt: isDone ? at : null,
    failedAttempts: Number(hasFailed),
    error: hasFailed ? secrets.quote(fencing['exit-reason'] ?? '') : null,
    sources,
  };
}
