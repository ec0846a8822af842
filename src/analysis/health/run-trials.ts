/** The requirements that only a trial in a copy can show. */

import type { Pause } from '../../kernel/runtime';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { on } from '../diagnosis/cause';
import { experiment, inBackground } from '../diagnosis/experiment';
import { peersOf, tryFencing } from '../diagnosis/fence-trial';
import { findNode } from '../facts/clusters';
import { observe } from '../judge/observe';
import { causeOf } from './cause';
import { healthOf } from './health';
import { sitesOf } from './sites';
import type { Requirement } from './state';
import { tryTakeovers } from './takeovers';
import type { Trials } from './trials';

/**
 * Tries fencing while the services work, and takeovers if nothing else is wrong. Then it diagnoses what is wrong.
 * `pause` is awaited between steps, so that the caller can stay responsive.
 */
export async function runTrials(world: World, pause?: Pause, observation = observe(world)): Promise<Trials> {
  const healthWith = (requirements: Requirement[]) => healthOf(observation, { world, requirements, isProved: false });
  const fencing = healthWith([]).state === 'down' ? undefined : await fencingRequirements(world, pause);

  const copy = inBackground(world, pause);
  const isSound = fencing && healthWith(fencing).state === 'unknown';
  const { failed, isProved } = isSound ? await tryTakeovers(copy, pause) : { failed: [], isProved: false };
  const requirements = [
    ...(fencing ?? []),
    ...failed.map(
      ({ service, machine }): Requirement => [false, { kind: 'no-takeover', subject: service, node: machine }],
    ),
  ];

  const found = await causeOf(copy, observation, healthWith(requirements).issues, failed);
  return { world, requirements, isProved, ...found };
}

/** Fences each online node that has a peer. Undefined if a recovery got in the way, so that the trials show nothing. */
async function fencingRequirements(world: World, pause?: Pause): Promise<Requirement[] | undefined> {
  const copy: World = { ...world, discardsLogs: true };
  const steady = withoutUnsteadyLinks(copy);
  const requirements: Requirement[] = [];
  // A guest node is fenced by stopping its resource.
  for (const site of sitesOf(world).filter(({ model }) => model.options.stonithEnabled))
    for (const { name } of site.model.nodes.filter(({ online, kind }) => online && kind !== 'guest')) {
      const node = findNode(world, name)?.node;
      if (node && peersOf(site, node).length === 0) continue;
      const outcome = node && (await tryFencing(copy, site, node, pause));
      const hasFailed = outcome?.is !== 'fenced';
      if (hasFailed && (await isRecovering(copy, site.machine, pause))) return undefined;

      // Over an unsteady link, one failure doesn't show that the next attempt would fail.
      const control = hasFailed && node && steady && (await tryFencing(steady, site, node, pause));
      if (control && control.is === 'fenced') return undefined;

      requirements.push([!hasFailed, { kind: 'unfenceable', node: node?.machine.name ?? name }]);
    }
  return requirements;
}

/** Undefined if no link flaps or loses packets. */
function withoutUnsteadyLinks(world: World): World | undefined {
  const faults = world.faults.filter(({ flaps, lossPercent }) => !flaps && !lossPercent);
  return faults.length < world.faults.length ? { ...world, faults } : undefined;
}

/** The control for a failed trial: a cluster that loses or gains a node when left alone may have spoiled it. */
async function isRecovering(world: World, machine: Machine, pause?: Pause): Promise<boolean> {
  const membership = ({ machines }: World) =>
    JSON.stringify(Object.values(machines).map(({ boot, power, corosync }) => [boot, power, corosync?.totem.members]));
  const control = await experiment(world, on(machine, 'sleep 120'), { pause });
  return !control || membership(control.world) !== membership(world);
}
