/** Building blocks of start worlds. */
import { seedRandom } from '../../kernel/random';
import { Runtime } from '../../kernel/runtime';
import { powerOn } from '../../machine/power';
import { adoptGuests } from '../../programs/virt/hypervisor/libvirt/adopt';
import { familyLoader } from '../../simulation/families';
import { makeKernel } from '../../simulation/kernel';
import type { Machine } from '../../world/machine';
import type { Network } from '../../world/network';
import type { World } from '../../world/world';

/** Modification time of the files in a machine image: some weeks before the course. */
export const IMAGE_TIME = Date.UTC(2023, 3, 20, 3, 12, 0);
/** Simulated time allowed for the machines to boot. */
const BOOT_MS = 60_000;

export function network(
  name: string,
  bridge: string,
  address: string | null,
  forward: Network['forward'],
  range: [string, string] | null,
): Network {
  const dhcp = range && { first: range[0], last: range[1] };
  return { name, bridge, address, forward, dhcp, active: true, autostart: true };
}

export function assemble(name: string, machines: Machine[], nets: Record<string, Network>, epoch: number): World {
  return {
    format: 3,
    name,
    now: 0,
    epoch,
    // Students' worlds never use this seed. Otherwise their first keys and ids would repeat the ones generated here.
    random: seedRandom(0),
    sequence: 1,
    queue: [],
    cause: null,
    history: [],
    machines: Object.fromEntries(machines.map((machine) => [machine.name, machine])),
    networks: nets,
    faults: [],
    buildDefaults: true,
    enforcesLabels: true,
  };
}

/** Powers machines on and gives them time to boot. */
export async function booted(world: World, names: readonly string[]): Promise<World> {
  const runtime = new Runtime(makeKernel(world), familyLoader);
  runtime.transact((draft) => {
    adoptGuests(draft);
    for (const name of names) powerOn(draft, name);
  });
  await runtime.run(BOOT_MS);
  return runtime.world;
}
