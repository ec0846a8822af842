/** Forces a service onto a node. */

import { isReplicationSettling } from '../../agents/ocf/pgsql/settling';
import { isSpareStandby } from '../../agents/ocf/pgsql/spare';
import { entryOf } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import { TEST_BAN } from '../facts/test-ban';
import { failedCalls, failedOn, runsOn } from '../judge/roles';
import type { Service } from '../judge/services';
import type { Fork } from './fork';
import { faultTitle } from './messages';
import type { StressFault } from './scenarios';
import type { Skip } from './skip';
import { SLOW_START_S } from './slow-start-delay';

type Step = () => Promise<void>;

export async function move(fork: Fork, id: string, machine: string, meanwhile?: Step): Promise<Skip | null> {
  const service = fork.expected.find((each) => each.id === id);
  return service ? force(fork, service, machine, meanwhile) : 'gone';
}

export async function force(fork: Fork, service: Service, machine: string, meanwhile?: Step): Promise<Skip | null> {
  if (service.primitives.some(({ type }) => type === 'pgsql') && isSpareStandby(fork.world, machine)) return 'spare';
  const known = fork.observer.entries.length;
  fork.tell(faultTitle({ kind: 'move', service: service.id, machine }));
  if (!(await banElsewhere(fork, service, machine))) return 'forbidden';
  await meanwhile?.();
  await fork.settle(() => !isReplicationSettling(fork.world));
  // A move that is still under way is not forbidden.
  if (fork.pending) return null;

  const target = entryOf(fork.world.machines, machine) as Machine;
  const hasFailed = fork.observer.entries.slice(known).some(({ kind }) => kind === 'resource.failed');
  // It stayed away without having failed there, so its constraints forbid the move.
  return hasFailed || runsOn(target, service) || failedOn(target, service) ? null : 'forbidden';
}

export function slowStart(fork: Fork, fault: Extract<StressFault, { kind: 'slow-start' }>): Promise<Skip | null> {
  const { service: id, machine } = fault;
  fork.tell({
    ko: `${machine}에서 모든 작업이 ${SLOW_START_S}초씩 더 걸림`,
    en: `Every action on ${machine} takes ${SLOW_START_S} s longer`,
  });
  fork.inject({ kind: 'disk', machine, action: 'slow', delay: SLOW_START_S * 1000 });
  const before = fork.world.machines;
  return move(fork, id, machine, async () => {
    const service = fork.expected.find((each) => each.id === id) as Service;
    const failuresOn = (target: Machine) => service.primitives.flatMap((each) => failedCalls(target, each));
    // A failure from before must not end the delay, or the scenario would be a plain move.
    const earlier = failuresOn(entryOf(before, machine) as Machine);
    await fork.until(({ machines }) => {
      const target = entryOf(machines, machine) as Machine;
      return runsOn(target, service) || failuresOn(target).some((call) => !earlier.includes(call));
    });
    fork.inject({ kind: 'disk', machine, action: 'fast' });
  });
}

/** A ban is used, because a preference would lose against infinite stickiness. It replaces the test's earlier one. */
async function banElsewhere({ sandbox, baseline }: Fork, { id, kind }: Service, machine: string): Promise<boolean> {
  const { nodes } = baseline.topology;
  const target = nodes.find((each) => each.machine === machine);
  const voter = target?.isRemote
    ? nodes.find(({ cluster, isRemote }) => cluster === target.cluster && !isRemote)
    : target;
  const role = kind === 'promotable' ? ' role="Promoted"' : '';
  const ban = `<rsc_location id="${TEST_BAN}" rsc="${id}"><rule id="${TEST_BAN}-rule" score="-INFINITY"${role}>
<expression id="${TEST_BAN}-node" attribute="#uname" operation="ne" value="${target?.name}"/></rule></rsc_location>`;
  const run = async (command: string) =>
    (await sandbox.command(voter?.machine ?? machine, command, { stdin: ban, limit: 60_000 })).status === 0;
  return (await run('cibadmin --create --scope constraints --xml-pipe')) || run('cibadmin --replace --xml-pipe');
}

/** Removes the constraint by which `force` holds a service on a machine. */
export async function liftBan({ sandbox }: Fork, machine: string): Promise<void> {
  await sandbox.type({ machine, command: `cibadmin --delete --xml-text '<rsc_location id="${TEST_BAN}"/>'` });
}
