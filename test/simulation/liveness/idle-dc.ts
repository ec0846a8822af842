/** Finds work that an idle DC has left undone, apart from what a real DC leaves too. */
import { propertyDefaults } from '../../../src/pacemaker/cib/build-defaults';
import { nodeStateOf } from '../../../src/pacemaker/cib/status';
import { hasPacemaker } from '../../../src/pacemaker/peers';
import { releaseOf } from '../../../src/pacemaker/release/profile';
import { runScheduler } from '../../../src/pacemaker/scheduler';
import { resourceChanges } from '../../../src/pacemaker/scheduler/graph/summary';
import type { GraphAction, Transition } from '../../../src/pacemaker/scheduler/graph/transition';
import type { Plan } from '../../../src/pacemaker/scheduler/plan';
import type { Machine } from '../../../src/world/machine';
import type { World } from '../../../src/world/world';
import type { Element } from '../../../src/world/xml';
import { withoutComments } from '../../../src/xml/parse';
import { elementsNamed } from './inventory';

/** A failed monitor's record outlasts its cancellation, so every transition cancels it again (see the recording failed-monitor-in-maintenance). */
function isRepeatedCancellation(cib: Element, { operation, operationKey, node }: GraphAction): boolean {
  const state = nodeStateOf(cib, node ?? '');
  if (operation !== 'cancel' || !state) return false;
  const records = elementsNamed(state, 'lrm_rsc_op').filter(
    ({ attributes }) => attributes.operation_key === operationKey,
  );
  return records.length > 0 && records.every(({ attributes }) => attributes.id?.endsWith('_last_failure_0'));
}

/** The actions that a transition would begin with. */
function firstActions(cib: Element, transition: Transition): string[] {
  const done = new Set<number>();
  for (;;) {
    const ready = transition.synapses
      .filter(({ inputs }) => inputs.every(({ id }) => done.has(id)))
      .flatMap(({ actions }) => actions.filter(({ id }) => !done.has(id)));
    const noOps = ready.filter((action) => action.kind === 'pseudo_event' || isRepeatedCancellation(cib, action));
    if (noOps.length === 0) return ready.map(({ operationKey, node }) => `${operationKey} on ${node}`);
    for (const { id } of noOps) done.add(id);
  }
}

/** A real DC also stays idle after it has given up fencing, or has fenced a node in maintenance (see the recording fenced-in-maintenance). */
function waitsForRecheck({ pacemaker }: Machine): boolean {
  if (!pacemaker?.cib) return false;
  const { fencingFailures, joined } = pacemaker.controller;
  const absent = elementsNamed(pacemaker.cib, 'node').filter(
    ({ attributes }) => !joined.includes(attributes.uname ?? ''),
  );
  return (
    Object.values(fencingFailures).some((count) => count > 0) ||
    absent.flatMap((node) => elementsNamed(node, 'nvpair')).some(({ attributes }) => attributes.name === 'maintenance')
  );
}

/**
 * A dependent resource draws the promoted role to its node even in the transition that stops it. The next one would move
 * the role away, but expected results start no transition (see the recording promotion-after-stop).
 */
function onlySwapsRolesAfterStop(dc: Machine, world: World, plan: Plan): boolean {
  const [demotion, promotion, ...others] = resourceChanges(plan).toSorted((a, b) => a.change.localeCompare(b.change));
  if (demotion?.change !== 'Demote' || promotion?.change !== 'Promote' || others.length > 0) return false;

  const node = demotion.details.split(' ').at(-1);
  const last = world.history.findLast(({ kind, machine }) => kind === 'pacemaker.transition' && machine === dc.name);
  const done = [last?.facts.changes].flat().map(String);
  return done.some((change) => change.startsWith('Stop ') && change.endsWith(` ${node}`));
}

export function overdueActions(dc: Machine, world: World): string[] {
  if (!hasPacemaker(dc) || !dc.pacemaker.cib || waitsForRecheck(dc)) return [];
  const cib = withoutComments(dc.pacemaker.cib);
  const { plan, transition } = runScheduler(cib, world.epoch + world.now, {
    isDaemon: true,
    release: releaseOf(world),
    defaults: propertyDefaults(dc),
  });
  return onlySwapsRolesAfterStop(dc, world, plan) ? [] : firstActions(cib, transition);
}
