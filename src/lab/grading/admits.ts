/** The check `admits`: a connection gets through a machine's firewall now, and in a copy in which the machine has booted again. */
import { forkOf } from '../../analysis/stress/baseline';
import { injectFault } from '../../faults/inject';
import { entryOf } from '../../kernel/records';
import { parseCidr } from '../../network/addresses';
import { syncAll } from '../../storage/cache';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Behaviour } from '../format/model';
import type { Failure } from './failure';
import { networkSamples } from './network-samples';
import { tryConnection } from './trial-connection';

type Connection = NonNullable<Behaviour['admits']>;

const BOOT_MS = 300_000;
/** The time that units get to start after the boot. */
const UNITS_MS = 3_000;
/** Where settings and boot scripts are kept. Goals are graded after every command, and few commands change these. */
const READ_AT_BOOT = ['etc', 'usr', 'opt', 'root'];

const boots = new Map<string, { readonly inputs: readonly unknown[]; readonly machine: Machine }>();

async function afterBoot(world: World, { name, root, network }: Machine): Promise<Machine> {
  const cables = network.nics.map((nic) => `${nic.name} ${nic.plugged}`).join();
  const inputs = [cables, ...READ_AT_BOOT.map((directory) => entryOf(root.entries, directory))];
  const known = boots.get(name);
  if (known?.inputs.every((input, at) => input === inputs[at])) return known.machine;

  const sandbox = forkOf(world);
  sandbox.runtime.transact((draft) => {
    syncAll(draft, entryOf(draft.machines, name) as Machine);
    // The other nodes would fence the machine while it boots.
    for (const each of Object.values(world.machines))
      if (each.pacemaker || each.name === name)
        injectFault(draft, { kind: 'power', machine: each.name, action: 'off' });
    injectFault(draft, { kind: 'power', machine: name, action: 'on' });
  });
  await sandbox.runtime.run(world.now + BOOT_MS, () => entryOf(sandbox.world.machines, name)?.power === 'running');
  await sandbox.wait(UNITS_MS);
  const machine = entryOf(sandbox.world.machines, name) as Machine;
  boots.set(name, { inputs, machine });
  return machine;
}

function connectionFailure({ machine, from, port }: Connection, world: World, server?: Machine): Failure | null {
  const outcome = server ? tryConnection(world, server, from, port) : 'unreachable';
  if (outcome === 'connected') return null;
  if (outcome === 'unreachable') {
    const ko = `${from}에서 ${machine} 머신에 도달할 수 없습니다.`;
    return { reason: { ko, en: `${machine} can't be reached from ${from}.` }, isUntried: true };
  }
  const ko = `${from}에서 ${machine}의 ${port}/tcp 포트로 가는 연결이 통과하지 못합니다.`;
  return { reason: { ko, en: `${from} can't connect to port ${port}/tcp of ${machine}.` } };
}

function networkFailure(connection: Connection, world: World, server?: Machine): Failure | null {
  const { machine, from, port, only } = connection;
  const network = parseCidr(from.includes('/') ? from : `${from}/32`);
  if (!server || !network || (!only && !from.includes('/'))) return connectionFailure(connection, world, server);

  const { firewall, tables, nics } = server.network;
  const { inside, outside } = networkSamples(network, JSON.stringify([firewall, tables]));
  const own = nics.flatMap(({ addresses }) => addresses.map(({ address }) => address));

  for (const address of inside.filter((each) => !own.includes(each))) {
    const failure = connectionFailure({ ...connection, from: address }, world, server);
    if (failure) return failure;
  }

  const isAdmitted = (address: string) =>
    !own.includes(address) && tryConnection(world, server, address, port) === 'connected';
  const outsider = only && outside.find(isAdmitted);
  if (!outsider) return null;

  const ko = `${from} 밖의 ${outsider}에서도 ${machine}의 ${port}/tcp 포트에 연결할 수 있습니다.`;
  return { reason: { ko, en: `${outsider} can connect to port ${port}/tcp of ${machine}, but is outside ${from}.` } };
}

export async function admissionFailure(connection: Connection, world: World): Promise<Failure | null> {
  const server = entryOf(world.machines, connection.machine);
  const present = networkFailure(connection, world, server);
  if (present || !server) return present;

  const later = networkFailure(connection, world, await afterBoot(world, server));
  if (!later) return null;
  const reason = { ko: `재부팅하면 ${later.reason.ko}`, en: `After a reboot, ${later.reason.en}` };
  return { ...later, reason, isLasting: true };
}
