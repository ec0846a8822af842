/** Where the latest fencing of a node is on each path, from the fencers' runs and their logs. */
import type { Machine } from '../../../world/machine';
import type { Millis } from '../../../world/time';
import type { FencingMessages } from './messages';
import type { PathActivity } from './path-view';

function runOn(
  { name, pacemaker }: Machine,
  device: string,
  node: string,
  t: FencingMessages,
): PathActivity | undefined {
  const run = pacemaker?.fencer?.runs.find(
    (each) => each.device === device && each.task.kind === 'fence' && each.task.target === node,
  );
  if (!run) return undefined;
  if (run.startedAt === null) return { state: 'delayed', text: t.activity.delayed(name) };
  return { state: 'running', text: t.activity.running(name, run.action, Math.max(1, run.begun), run.attempts) };
}

/** Switching a device on again is no part of the fencing's result. */
function resultOn(
  { name, log }: Machine,
  device: string,
  node: string,
  since: Millis,
  t: FencingMessages,
): PathActivity | undefined {
  const words = ` targeting ${node} using ${device} returned `;
  for (let at = log.length - 1; at >= 0; at--) {
    const { time = 0, message = '' } = log[at] ?? {};
    if (time < since) break;
    if (!message.includes(words) || message.includes("Operation 'on'")) continue;
    const state = message.endsWith(`${words}0`) ? 'succeeded' : 'failed';
    return { state, text: t.activity[state](name) };
  }
  return undefined;
}

/** `since` is when the fencing was requested. */
export function activityOf(
  askers: readonly Machine[],
  device: string,
  node: string,
  since: Millis,
  t: FencingMessages,
): PathActivity | undefined {
  const [running] = askers.flatMap((asker) => runOn(asker, device, node, t) ?? []);
  const results = askers.flatMap((asker) => resultOn(asker, device, node, since, t) ?? []);
  return running ?? results.find(({ state }) => state === 'succeeded') ?? results[0];
}
