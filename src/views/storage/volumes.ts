/** What a machine's LVM knows beyond its kernel: its system ID, and the volumes that it sees but hasn't activated. */
import { Config, ConfigError } from '../../storage/lvm/config';
import { deviceOf, mappingOf } from '../../storage/lvm/mapper';
import { scan } from '../../storage/lvm/scan';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { DeviceLayer } from './stack';
import type { StackLayer } from './storage-view';

/** With an lvm.conf that it can't read, LVM knows nothing. */
function withConfig<T>(machine: Machine, read: (config: Config) => T): T | undefined {
  try {
    return read(new Config(machine));
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return undefined;
  }
}

export const systemIdOf = (machine: Machine): string | undefined => withConfig(machine, ({ systemId }) => systemId);

export function inactiveVolumes(world: World, machine: Machine, stack: readonly DeviceLayer[]): StackLayer[] {
  const layers = withConfig(machine, (config) =>
    scan({ world, machine }, config).groups.flatMap(({ vg, devices }) =>
      vg.lvs.flatMap((lv): StackLayer[] => {
        const names = lv.segments.map(({ pv }) => devices.get(pv)?.name);
        const lower = [...new Set(names.flatMap((name) => stack.find(({ device }) => device.name === name) ?? []))];
        if (lower.length === 0 || deviceOf(machine, vg, lv)) return [];

        const mapping = mappingOf(vg.name, lv.name);
        return [
          {
            id: `${machine.name} ${mapping}`,
            machine: machine.name,
            kind: 'volume',
            name: lv.name,
            path: `${vg.name}/${lv.name}`,
            state: 'unusable',
            obstacle: config.isForeign(vg.systemId) ? 'foreign' : 'inactive',
            below: lower.map(({ layer }) => layer.id),
            disks: [...new Set(lower.flatMap(({ layer }) => layer.disks))],
            region: mapping,
          },
        ];
      }),
    ),
  );

  // Two volume groups can have one name.
  return (layers ?? []).filter(
    ({ id }, at, all) => all.findIndex((each) => each.id === id) === at && !stack.some(({ layer }) => layer.id === id),
  );
}
