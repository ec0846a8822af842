import { seedRandom } from '../../kernel/random';
import { writeFile } from '../../machine/files';
import { installVirtualBox } from '../../programs/virt/virtualbox/installation';
import type { Machine } from '../../world/machine';
import type { Network } from '../../world/network';
import type { World } from '../../world/world';
import type { TopologyFile } from '../format/schema';
import type { SiteDisk } from '../format/site/disks';
import { DEFAULT_NETWORK } from '../format/site/networks';
import { planSite } from '../format/site/plan';
import type { Subnet } from '../format/site/subnet';
import { assemble, booted, IMAGE_TIME, network } from './assemble';
import { COURSE_EPOCH, defaultNetwork } from './course-machines';
import { withCluster } from './site/cluster';
import { siteGuest, siteHypervisor } from './site/machines';
import { SITE_SYSTEMS } from './site/systems';
import { volumeGroupDisks, withVolumeGroups } from './site/volume-groups';

/**
 * Builds a site from a description without mistakes. Unless that says otherwise, the machines are prepared like those
 * of the world `base`, which is `bare` or `ready`. Throws MistakeError if its cluster doesn't form.
 */
export async function declaredWorld(base: string, topology: TopologyFile, seed: number): Promise<World> {
  const site = planSite(topology, base === 'bare' ? 'bare' : 'ready');
  await SITE_SYSTEMS[site.system].offerPackages();

  const host = siteHypervisor(site, topology);
  if (site.virtualboxUser) installVirtualBox(host, site.virtualboxUser, IMAGE_TIME);

  const guests = site.machines.map((machine) => siteGuest(machine, site, topology));
  for (const disk of [...site.disks, ...volumeGroupDisks(site)]) addDisk(host, guests, disk);

  const networks = Object.fromEntries(site.networks.map((subnet, at) => [subnet.name, virtualNetwork(subnet, at)]));
  const world = assemble(base, [host, ...guests], networks, topology.clock ? Date.parse(topology.clock) : COURSE_EPOCH);
  const { bmcs, pdus, vcenter } = site;
  if (bmcs.length > 0 || pdus.length > 0) world.rack = { bmcs, pdus: [...pdus], unpowered: [] };
  if (vcenter) world.vcenter = vcenter;

  const running = await withVolumeGroups(await booted(world, Object.keys(world.machines)), site);
  const nodes = site.machines.filter(({ prepared }) => prepared === 'cluster');
  const prepared = nodes.length > 0 ? await withCluster(running, site, nodes) : running;
  return { ...prepared, random: seedRandom(seed) };
}

function virtualNetwork({ name, hypervisor, prefix, router }: Subnet, at: number): Network {
  const address = hypervisor ? `${hypervisor}/${prefix}` : null;
  const plain =
    name === DEFAULT_NETWORK ? { ...defaultNetwork(), address } : network(name, `virbr${at}`, address, 'none', null);
  return router ? { ...plain, forward: 'nat', router } : plain;
}

function addDisk(host: Machine, guests: readonly Machine[], { image, bytes: size, devices }: SiteDisk): void {
  const source = `/var/lib/libvirt/images/${image}`;
  writeFile(host, source, '', { time: IMAGE_TIME, makeParents: true }).size = size;

  for (const guest of guests) {
    const device = devices.get(guest.name);
    if (device)
      guest.disks = { ...guest.disks, [device]: { size, source, ...(devices.size > 1 && { shared: true as const }) } };
  }
}
