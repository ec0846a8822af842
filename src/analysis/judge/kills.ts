/** Resources that a fault has killed, and that the cluster may still believe to be running. */
import { newEntries } from '../../faults/watchers/watcher';
import { entryOf } from '../../kernel/records';
import type { HistoryEntry, HistoryKind } from '../../world/history';
import type { World } from '../../world/world';
import { primitiveId } from './roles';

export interface Kill {
  readonly resource: string;
  readonly machine: string;
}

/** The kind of history entry for a resource that was stopped behind the cluster's back. */
export const RESOURCE_KILLED = 'fault.resource';

/** An action that succeeds shows that a resource is alive again. Some agents revive one by demoting it. */
const REVIVALS: readonly HistoryKind[] = ['resource.started', 'resource.promoted', 'resource.demoted'];

/** The primitive that a history entry is about, without a clone's instance number. */
export const resourceOf = ({ facts }: HistoryEntry): string => primitiveId(String(facts.resource));

export function nextKills(kills: readonly Kill[], before: World, world: World): readonly Kill[] {
  let dead = kills;
  if (before.history !== world.history) for (const entry of newEntries(before, world)) dead = after(dead, entry, world);
  return dead;
}

function after(kills: readonly Kill[], entry: HistoryEntry, world: World): readonly Kill[] {
  const { kind, machine, facts } = entry;
  if (machine === null) return kills;
  if (kind === RESOURCE_KILLED) return [...kills, { resource: resourceOf(entry), machine }];
  if (kind === 'fault.process' && facts.signal === 'KILL') return [...kills, { resource: facts.what, machine }];
  const unitOf = (id: string) =>
    `${entryOf(entryOf(world.machines, machine)?.pacemaker?.executor.history, id)?.type}.service`;
  const isOver = ({ resource, machine: where }: Kill) =>
    where === machine &&
    (kind === 'power.off' ||
      kind === 'power.on' ||
      (REVIVALS.includes(kind) && resourceOf(entry) === resource) ||
      (kind === 'unit.started' && facts.unit === unitOf(resource)));
  return kills.some(isOver) ? kills.filter((kill) => !isOver(kill)) : kills;
}
