import { peekInode, realPath } from '../machine/files';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { isUnder } from './mounts';
import { swapAreas } from './swap';

/** A file or directory that the kernel or a guest holds open, rather than a process. lsof does not show these. */
export interface KernelHolder {
  readonly kind: 'loop' | 'guest' | 'swap' | 'knfsd' | 'target';
  readonly path: string;
}

/** Lists the users other than processes that keep mounts at or below a directory busy. */
export function kernelHolders(world: World, machine: Machine, directory: string): KernelHolder[] {
  const users = machine.kind === 'hypervisor' ? Object.values(world.machines) : [machine];
  const images = users.flatMap(({ name, power, devices = {} }) =>
    Object.values(devices).flatMap(({ backing }): KernelHolder[] =>
      power !== 'off' && backing.driver === 'file' && backing.machine === machine.name
        ? [{ kind: name === machine.name ? 'loop' : 'guest', path: backing.path }]
        : [],
    ),
  );
  const held = (kind: KernelHolder['kind'], paths: readonly string[] = []) =>
    paths.map((path): KernelHolder => ({ kind, path: peekInode(machine, path) ? realPath(machine, path) : path }));
  return [
    ...images,
    ...held(
      'swap',
      swapAreas(machine).flatMap(({ path, type }) => (type === 'file' ? path : [])),
    ),
    ...held('knfsd', machine.nfsd?.cachedExports),
    ...held(
      'target',
      machine.lio?.backstores.flatMap(({ path, device }) => (path && !device ? path : [])),
    ),
  ].filter(({ path }) => isUnder(path, directory));
}
