/** A node freezes, and something else goes wrong while the cluster deals with that. A sound cluster survives both. */
import { isStreaming } from '../../agents/ocf/pgsql/spare';
import { newEntries } from '../../faults/watchers/watcher';
import { entryOf } from '../../kernel/records';
import type { HistoryEntry } from '../../world/history';
import type { World } from '../../world/world';
import { primitiveId } from '../judge/roles';
import type { Fork } from './fork';
import { faultTitle } from './messages';
import { bringBack } from './reboot';
import type { StressFault } from './scenarios';
import type { Skip } from './skip';
import { primaryIn } from './topology';

/** A cluster that fences at all asks for it well within this time. */
const REQUEST_MS = 120_000;

export async function secondFault(
  fork: Fork,
  { machine, during }: Extract<StressFault, { kind: 'second-fault' }>,
): Promise<Skip | null> {
  freeze(fork, machine);
  const second = { fencing: failFirstFencing, recovery: resetSuccessor, service: freezeSuccessors }[during];
  const skip = await second(fork, machine);
  if (skip === null) await fork.settle();
  return skip;
}

function freeze(fork: Fork, machine: string): void {
  fork.tell(faultTitle({ kind: 'freeze', machine }));
  fork.inject({ kind: 'power', machine, action: 'freeze' });
}

/** Each copy of a database has settings of its own, and those of a standby show only once it is the primary. */
async function freezeSuccessors(fork: Fork, first: string): Promise<Skip | null> {
  const { topology } = fork.baseline;
  const frozen = new Set([first]);
  for (const former of frozen) {
    if (frozen.size === topology.nodes.length) break;
    await fork.settle();
    const successor = (await bringBack(fork, former)) && primaryIn(topology, fork.world);
    if (!successor || frozen.has(successor) || !isStreaming(fork.world, former)) break;
    fork.write();
    freeze(fork, successor);
    frozen.add(successor);
  }
  return frozen.size > 1 ? null : 'no-standby';
}

function untilEntry(fork: Fork, kind: HistoryEntry['kind'], within?: number): Promise<boolean> {
  let seen = fork.world;
  return fork.until((world) => {
    const isThere = world.history !== seen.history && newEntries(seen, world).some((entry) => entry.kind === kind);
    // The runtime may ask twice about the world at which it stops.
    if (!isThere) seen = world;
    return isThere;
  }, within);
}

async function failFirstFencing(fork: Fork, machine: string): Promise<Skip | null> {
  fork.inject({ kind: 'fence', machine, state: 'fails' });
  if (!(await untilEntry(fork, 'pacemaker.fencing', REQUEST_MS))) return 'no-fencing';
  fork.tell({ ko: `${machine}의 전원 제어가 응답하지 않음`, en: `The power control of ${machine} refuses` });
  await untilEntry(fork, 'pacemaker.fenced');
  fork.tell({ ko: `${machine}의 전원 제어 복구`, en: `The power control of ${machine} works again` });
  fork.inject({ kind: 'fence', machine, state: 'works' });
  return null;
}

async function resetSuccessor(fork: Fork, first: string): Promise<Skip | null> {
  const orphans = fork.expected.filter(
    (service) => service.kind !== 'clone' && fork.observer.stateOf(service).holders.includes(first),
  );
  const isOrphan = (id: string) =>
    orphans.some(({ primitives }) => primitives.some((each) => each.id === primitiveId(id)));
  const successorIn = ({ machines }: World) =>
    Object.values(machines).find(
      ({ name, pacemaker }) =>
        name !== first &&
        pacemaker?.executor.running.some(
          ({ operation, resource }) => (operation === 'start' || operation === 'promote') && isOrphan(resource),
        ),
    )?.name;
  await fork.until((world) => successorIn(world) !== undefined);
  const successor = successorIn(fork.world);
  if (successor === undefined) return 'no-takeover';
  // Two nodes that are gone for good are more than a small cluster can bear, so the first one is brought back too.
  const { power } = entryOf(fork.world.machines, first) ?? {};
  const machines = power === 'paused' || power === 'off' ? [successor, first] : [successor];
  fork.tell({
    ko: `인수 중인 ${successor} 노드 리셋${machines.length > 1 ? `, ${first} 재시작` : ''}`,
    en: `${successor} is reset while it takes over${machines.length > 1 ? `, and ${first} is restarted` : ''}`,
  });
  if (machines.includes(first)) fork.switchedOn.push(first);

  const before = fork.world;
  for (const machine of machines)
    fork.inject({ kind: 'power', machine, action: 'off' }, { kind: 'power', machine, action: 'on' });
  for (const { id } of newEntries(before, fork.world)) fork.observer.resets.add(id);
  return null;
}
