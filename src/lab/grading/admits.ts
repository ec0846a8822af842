/** The check `admits`: a connection gets through a machine's firewall now, and in a copy in which the machine has booted again. */
import { forkOf } from '../../analysis/stress/baseline';
import { injectFault } from '../../faults/inject';
import { entryOf } from '../../kernel/records';
import { firewallVerdict } from '../../network/firewall';
import { routeTo } from '../../network/routes';
import { syncAll } from '../../storage/cache';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Behaviour } from '../format/model';
import type { Failure } from './failure';

type Connection = NonNullable<Behaviour['admits']>;

const BOOT_MS = 300_000;
/** The time that units get to start after the boot. */
const UNITS_MS = 3_000;
/** Where settings and boot scripts are kept. Goals are graded after every command, and few commands change these. */
const READ_AT_BOOT = ['etc', 'usr', 'opt', 'root'];

const boots = new Map<string, { readonly inputs: readonly unknown[]; readonly world: World }>();

async function afterBoot(world: World, { name, root, network }: Machine): Promise<World> {
  const cables = network.nics.map((nic) => `${nic.name} ${nic.plugged}`).join();
  const inputs = [cables, ...READ_AT_BOOT.map((directory) => entryOf(root.entries, directory))];
  const known = boots.get(name);
  if (known?.inputs.every((input, at) => input === inputs[at])) return known.world;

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
  boots.set(name, { inputs, world: sandbox.world });
  return sandbox.world;
}

/** No server has to listen, since the cluster starts one only where the service runs. */
function getsThrough(world: World, { machine: name, from: source, port }: Connection): boolean {
  const machine = entryOf(world.machines, name);
  const nic = machine?.power === 'running' && routeTo(world, machine, source)?.nic;
  if (!machine || !nic) return false;
  const destination = nic.addresses[0]?.address ?? '';
  return firewallVerdict(machine, { interface: nic.name, source, destination, protocol: 'tcp', port }) === 'accept';
}

export async function admissionFailure(connection: Connection, world: World): Promise<Failure | null> {
  const { machine, from, port } = connection;
  const ko = `${from}에서 ${machine}의 ${port}/tcp 포트로 가는 연결이 통과하지 못합니다.`;
  const en = `connection from ${from} doesn't get through to port ${port}/tcp of ${machine}.`;
  if (!getsThrough(world, connection)) return { reason: { ko, en: `A ${en}` } };

  if (getsThrough(await afterBoot(world, entryOf(world.machines, machine) as Machine), connection)) return null;
  return { reason: { ko: `복사본을 재부팅하면 ${ko}`, en: `After a reboot in a copy, a ${en}` }, isLasting: true };
}
