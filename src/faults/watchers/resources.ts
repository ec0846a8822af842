import { findAgent } from '../../agents/agents';
import { VIRTUAL_DOMAIN } from '../../agents/facts/virtual-domain';
import { clusterOn } from '../../corosync/identity';
import { Kernel } from '../../kernel/kernel';
import { plain } from '../../kernel/plain';
import { entryOf, setEntry } from '../../kernel/records';
import { liveCib } from '../../pacemaker/cib/live';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { descendant } from '../../xml/walk';
import { haveOtherReservations, isFencedCopy } from './fenced-copies';
import { guestsRunningTwice } from './guests';
import { type Found, isUp, MOVES, newEntries, watcher, watchOf } from './watcher';

export const resourceWatcher = watcher({
  kind: 'active-twice',
  find: (world) => [...activeTwice(world), ...guestsTwice(world)],
  differs: (then, now) => then.qemu !== now.qemu || haveOtherReservations(then, now),
  follow: followMoves,
});

/** Tracks where each exclusive resource is active, from the new history entries. */
function followMoves(draft: World, before: World): void {
  const world = plain(draft);
  for (const { kind, machine: name, facts } of newEntries(before, world)) {
    const machine = entryOf(world.machines, name ?? '');
    const resource = String(facts.resource);
    if (!MOVES.includes(kind) || !machine?.corosync) continue;
    const key = `${clusterOn(machine.name, machine.corosync)}\n${resource}`;
    const places = entryOf(world.watch?.active, key);
    if (!places && (kind === 'resource.stopped' || !exclusiveIds(machine).has(resource))) continue;
    const { active } = watchOf(draft);
    const others = (entryOf(active, key) ?? []).filter((place) => place !== name);
    const next = kind === 'resource.stopped' ? others : [...(kind === 'resource.started' ? others : []), machine.name];
    if (next.length > 0) setEntry(active, key, next);
    else delete active[key];
  }
  for (const { name, power } of Object.values(world.machines)) {
    if ((power === 'off' || power === 'crashed') && entryOf(before.machines, name)?.power !== power)
      forget(draft, name);
  }
}

/** A machine that is off runs no resources. */
function forget(draft: World, name: string): void {
  for (const [key, places] of Object.entries(plain(draft).watch?.active ?? {})) {
    if (!places.includes(name)) continue;
    const { active } = watchOf(draft);
    if (places.length > 1)
      setEntry(
        active,
        key,
        places.filter((place) => place !== name),
      );
    else delete active[key];
  }
}

function activeTwice(world: World): Found[] {
  return Object.entries(world.watch?.active ?? {}).flatMap(([key, places]): Found[] => {
    if (places.length < 2) return [];
    const [, resource = ''] = key.split('\n');
    // The resource may have been cloned since it first started.
    if (!places.some((name) => exclusiveIds(entryOf(world.machines, name) as Machine).has(resource))) return [];
    const machines = places.filter(
      (name) => !isFencedCopy(world, name, resource, places) && isActive(world, name, resource),
    );
    return machines.length > 1 ? [{ kind: 'active-twice', what: resource, machines: [...machines].sort() }] : [];
  });
}

function guestsTwice(world: World): Found[] {
  return guestsRunningTwice(world).map(({ domain, resource = domain, machines }) => ({
    kind: 'active-twice',
    what: resource,
    machines,
  }));
}

const exclusive = new WeakMap<Element, ReadonlySet<string>>();

/** Resources that may run on only one node at a time: primitives that are neither cloned nor fence devices. */
function exclusiveIds(machine: Machine): ReadonlySet<string> {
  const cib = liveCib(machine);
  const resources = cib && descendant(cib, 'configuration', 'resources');
  if (!resources) return new Set();
  const known = exclusive.get(resources) ?? new Set(primitives(resources));
  exclusive.set(resources, known);
  return known;
}

function* primitives(element: Element): Generator<string> {
  for (const child of element.children) {
    if (child.name === 'group') yield* primitives(child);
    else if (child.name === 'primitive' && child.attributes.class !== 'stonith') yield child.attributes.id ?? '';
  }
}

/**
 * Runs the agent's monitor action on a throwaway copy of the world, since the service may have died or been stopped by
 * hand. A script agent can't run synchronously, so its resource counts as active.
 */
function isActive(world: World, name: string, resource: string): boolean {
  const machine = entryOf(world.machines, name);
  if (!machine || !isUp(machine)) return false;
  const known = Object.values(world.machines).flatMap(
    ({ pacemaker }) => entryOf(pacemaker?.executor.history, resource) ?? [],
  );
  const history = entryOf(machine.pacemaker?.executor.history, resource) ?? known.find(({ parameters }) => parameters);
  const agent = history && findAgent(machine, history);
  if (!agent) return false;
  // Guests are found by their processes instead.
  if (history.type === VIRTUAL_DOMAIN && machine.libvirt) return false;
  return new Kernel(world, {}).transact((draft) => {
    const call = {
      world: draft,
      machine: entryOf(draft.machines, name) as Machine,
      resource: { id: resource, class: history.class, provider: history.provider, type: history.type },
      action: 'monitor',
      intervalMs: 0,
      callId: 0,
      parameters: history.parameters ?? {},
      scratch: {},
      log: () => {},
    };
    if (agent.begin(call) === 'asynchronous') return true;
    const result = agent.finish(call);
    return 'again' in result || result.rc === 0 || result.rc === 8;
  });
}
