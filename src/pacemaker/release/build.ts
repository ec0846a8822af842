import { profileOf } from '../../machine/distribution/profile';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { releaseOf } from './profile';

/** How a machine's build of Pacemaker describes itself. Some distributions add their package's release to the version. */
export function buildOf(world: World, machine: Machine): { version: string; build: string; features: string } {
  const { version, build, features } = releaseOf(world);
  if (features !== undefined) return { version, build, features };
  const packaged = profileOf(machine).pacemaker;
  const suffix = packaged.release === undefined ? '' : `-${packaged.release}`;
  return { version: version + suffix, build, features: packaged.features };
}
