/** The requirements that only a trial in a copy can show, and how long their result holds. */

import { entryOf } from '../../kernel/records';
import type { Pause } from '../../kernel/runtime';
import { haveOtherDaemons } from '../../pacemaker/executor/steady';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { on } from '../diagnosis/cause';
import { experiment } from '../diagnosis/experiment';
import { peersOf, tryFencing } from '../diagnosis/fence-trial';
import { findNode } from '../facts/clusters';
import { sitesOf } from './sites';
import type { Requirement } from './state';

export interface Trials {
  readonly world: World;
  /** Absent if a recovery got in the way, so that the trials show nothing. */
  readonly requirements?: readonly Requirement[];
}

/** Fences each online node that has a peer. `pause` is awaited between steps, so that the caller can stay responsive. */
export async function runTrials(world: World, pause?: Pause): Promise<Trials> {
  const copy: World = { ...world, discardsLogs: true };
  const requirements: Requirement[] = [];
  // A guest node is fenced by stopping its resource.
  for (const site of sitesOf(world).filter(({ model }) => model.options.stonithEnabled))
    for (const { name } of site.model.nodes.filter(({ online, kind }) => online && kind !== 'guest')) {
      const node = findNode(world, name)?.node;
      if (node && peersOf(site, node).length === 0) continue;
      const outcome = node && (await tryFencing(copy, site, node, pause));
      if (outcome?.is !== 'fenced' && (await isRecovering(copy, site.machine, pause))) return { world };
      requirements.push([outcome?.is === 'fenced', { kind: 'unfenceable', node: node?.machine.name ?? name }]);
    }
  return { world, requirements };
}

/** The control for a failed trial: a cluster that loses or gains a node when left alone may have spoiled it. */
async function isRecovering(world: World, machine: Machine, pause?: Pause): Promise<boolean> {
  const membership = ({ machines }: World) =>
    JSON.stringify(Object.values(machines).map(({ boot, power, corosync }) => [boot, power, corosync?.totem.members]));
  const control = await experiment(world, on(machine, 'sleep 120'), { pause });
  return !control || membership(control.world) !== membership(world);
}

/** The parts of a world that change while a cluster idles or is only looked at. Any other change voids a trial. */
const INCIDENTAL = new RegExp(
  `^/(${[
    'now|random|sequence|queue|cause|history|steadyMonitors|lab|networks/[^/]+/leases',
    'machines/[^/]+/(log|logins|nextPid|booth|network/(neighbours/.*/at|manager/leases/.*/expires))',
    'machines/[^/]+/pacemaker/(executor/running|fenceRuns|inputs|cib/.*/(num_updates|expires)|controller/(state|work|nextTransition))',
    'machines/[^/]+/root/(var/log|var/lib/pacemaker/pengine|.*/\\.bash_history)|.*/[acm]time',
  ].join('|')})$`,
);

/** Whether what was tried in one world still holds in another. Worlds share what is unchanged, which makes this quick. */
export const appliesTo = (tried: World, world: World): boolean => isSame(tried, world, '');

function isSame(a: unknown, b: unknown, path: string): boolean {
  if (a === b || INCIDENTAL.test(path)) return true;
  if (/^\/machines\/[^/]+\/processes$/.test(path))
    return !haveOtherDaemons(a as Machine['processes'], b as Machine['processes']);
  if (typeof a !== 'object' || typeof b !== 'object' || !a || !b) return false;
  return Object.keys({ ...a, ...b }).every((key) => {
    const [then, now] = [a, b].map((each) => entryOf(each as Record<string, unknown>, key));
    return then === now || isSame(then, now, key === 'entries' ? path : `${path}/${key}`);
  });
}
