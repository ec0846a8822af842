import { look, realPath } from '../machine/files';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { isUnder } from './mounts';
import { swapAreas } from './swap';

/** A file or directory that something other than a process keeps open. lsof shows none of these. */
export interface KernelHolder {
  readonly kind: 'loop' | 'guest' | 'swap' | 'knfsd' | 'target';
  readonly path: string;
}

/** What keeps the mounts at and below a directory busy, apart from processes. */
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
    paths.map((path): KernelHolder => ({ kind, path: look(machine, path) ? realPath(machine, path) : path }));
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
