import { namesIn } from '../../../kernel/support';
import { disableLinks } from '../../../machine/enablement';
import { makeKernel } from '../../../simulation/kernel';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { IMAGE_TIME } from '../assemble';
import { clusterWorld } from './cluster';
import { addDisks } from './guests';
import storagePackages from './storage-packages.txt?raw';

/** The recorder disables these too. */
const DISABLED = ['pcsd', 'pcsd-ruby', 'dlm', 'lvmlockd', 'lvmlocks', 'multipathd', 'rtslib-fb-targetctl'].map(
  (name) => `${name}.service`,
);

/** The recorded cluster as `!kernels` boots it: guests with the storage tools and two empty disks each. */
export function kernelsWorld(): World {
  // ifupdown stands in for the unit that gives a recorded node its addresses.
  const packages = [...namesIn(storagePackages), 'ifupdown'];
  const kernel = makeKernel(clusterWorld(packages, 'kvm'));

  kernel.transact(({ machines: { host, ...nodes } }) => {
    for (const node of Object.values(nodes)) {
      addDisks(host as Machine, node, { vdb: 1, vdc: 1 });
      disableLinks(node, DISABLED, IMAGE_TIME);
    }
  });
  return kernel.world;
}
