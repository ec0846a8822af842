/** The installer's volume group. The system disk has a fixed layout, so the group gets a disk of its own. */
import { firstOutputLine } from '../../../simulation/scripts/sandbox';
import { Simulation } from '../../../simulation/simulation';
import { MistakeError } from '../../../text/mistake';
import type { World } from '../../../world/world';
import type { SiteDisk } from '../../format/site/disks';
import { SITE } from '../../format/site/mistakes';
import type { Site } from '../../format/site/plan';

const DISK_BYTES = 10 * 2 ** 30;

/** From the end of the alphabet, so that disks which are added later get the names that a guide expects. */
const DISK_NAMES = [...'zyxwvutsrqponmlkj'].map((letter) => `vd${letter}`);

const diskOf = ({ disks }: Site, machine: string): string =>
  DISK_NAMES.find((name) => !disks.some(({ devices }) => devices.get(machine) === name)) ?? '';

const ownersIn = ({ machines }: Site) => machines.filter(({ volumeGroup }) => volumeGroup);

export const volumeGroupDisks = (site: Site): SiteDisk[] =>
  ownersIn(site).map(({ name }) => ({
    image: `${name}-lvm.img`,
    bytes: DISK_BYTES,
    devices: new Map([[name, diskOf(site, name)]]),
  }));

/** Throws MistakeError if LVM refuses a group's name. */
export async function withVolumeGroups(world: World, site: Site): Promise<World> {
  const owners = ownersIn(site);
  if (owners.length === 0) return world;

  const simulation = Simulation.ofFork(world).writingThrough();
  for (const { name, volumeGroup } of owners) {
    const result = await simulation.command(name, `vgcreate ${volumeGroup} /dev/${diskOf(site, name)}`);
    if (result.status !== 0) throw new MistakeError(SITE.noVolumeGroup(firstOutputLine(result)));
  }
  return simulation.world;
}
