import { seedRandom } from '../../kernel/random';
import { writeFile } from '../../machine/files';
import { makeMachine } from '../../machine/image';
import { offerPackages } from '../../programs/families';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { completed } from '../format/reading/topology';
import type { TopologyFile } from '../format/schema';
import { assemble, booted, IMAGE_TIME, network } from './assemble';
import {
  COURSE_EPOCH,
  courseHost,
  DHCP_NIC,
  defaultNetwork,
  readyNode,
  VIRTUALIZATION,
  withLabCommand,
} from './course-machines';

/** Builds a lab's own topology, with its machines in the state of those of the world `bare` or `ready`. */
export async function declaredWorld(base: string, topology: TopologyFile, seed: number): Promise<World> {
  await offerPackages();
  const { networks, machines, disks } = completed(topology);
  const subnets = new Map(networks.map(({ name, subnet }) => [name, subnet]));
  const addressOn = (name: string, number: number) => subnets.get(name)?.replace('0/24', String(number)) ?? '';
  const guests = machines.map(({ name, networks: own, number }) => {
    const nics = own.map((each, at) => ({
      name: `eth${at + 1}`,
      network: each,
      address: base === 'ready' ? `${addressOn(each, number)}/24` : 'none',
    }));
    if (base !== 'ready')
      return withLabCommand(makeMachine({ name, nics: [DHCP_NIC, ...nics], autostart: true, time: IMAGE_TIME }));
    // A name leads to the first network on which this machine can reach the other.
    const hosts = machines.flatMap((other) => {
      const shared = other.networks.find((each) => own.includes(each));
      return shared ? { name: other.name, address: addressOn(shared, other.number) } : [];
    });
    return readyNode(name, [DHCP_NIC, ...nics], hosts);
  });
  const host = withLabCommand(courseHost(VIRTUALIZATION));
  for (const [at, { size, machines: names }] of disks.entries())
    addDisk(
      host,
      guests.filter(({ name }) => names.includes(name)),
      `disk${at + 1}.img`,
      size,
    );
  const virtual = networks.map(({ name }, at) =>
    network(name, `virbr${at + 1}`, `${addressOn(name, 1)}/24`, 'none', null),
  );
  const byName = Object.fromEntries([defaultNetwork(), ...virtual].map((each) => [each.name, each]));
  const world = assemble(base, [host, ...guests], byName, topology.clock ? Date.parse(topology.clock) : COURSE_EPOCH);
  return { ...(await booted(world, Object.keys(world.machines))), random: seedRandom(seed) };
}

function addDisk(host: Machine, guests: readonly Machine[], file: string, written: string): void {
  const size = Number.parseInt(written, 10) * 2 ** (written.endsWith('G') ? 30 : 20);
  const source = `/var/lib/libvirt/images/${file}`;
  writeFile(host, source, '', { time: IMAGE_TIME, makeParents: true }).size = size;
  for (const guest of guests) {
    const target = `sd${String.fromCharCode('b'.charCodeAt(0) + Object.keys(guest.disks ?? {}).length)}`;
    guest.disks = { ...guest.disks, [target]: { size, source, ...(guests.length > 1 && { shared: true as const }) } };
  }
}
