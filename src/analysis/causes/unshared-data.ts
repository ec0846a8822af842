/** Finds data that doesn't follow its service to another node. */
import { entryOf } from '../../kernel/records';
import { volumeAt } from '../../machine/files';
import { deviceNamed } from '../../storage/devices';
import { isUnder } from '../../storage/mounts';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Cause } from '../diagnosis/cause';
import { directoriesOf, type Service } from '../judge/services';
import type { StressSymptom } from '../stress/finding';
import type { Run } from '../stress/symptoms';

export function unsharedData(
  { service: id, directory: path = '/' }: Extract<StressSymptom, { kind: 'lost-writes' }>,
  { world, observer }: Run,
  holders: readonly string[],
): Cause[] {
  const diskIn = ({ machines }: World, [name = '']: readonly string[]) => {
    const machine = entryOf(machines, name);
    return machine && volumeAt(machine, path)?.disk?.uuid;
  };
  const [before, after] = [diskIn(observer.baseline.world, holders), diskIn(world, observer.stateOf({ id }).holders)];
  const isManaged = observer.baseline.topology.services.flatMap(directoriesOf).some((mount) => isUnder(path, mount));
  if (isManaged && (!after || before === after)) return [];
  const text = {
    ko: `${id} 리소스의 데이터 디렉터리(${path})가 노드마다 서로 다른 디스크에 있습니다.`,
    en: `${path}, the data directory of ${id}, is on a different disk on each node.`,
  };
  const cure = {
    ko: '데이터를 공유 디스크나 DRBD로 옮기고, 모든 노드에서 그 장치를 Filesystem 리소스로 마운트합니다.',
    en: 'Move the data to a shared disk or DRBD, and have a Filesystem resource mount that same device on every node.',
  };
  return [{ kind: 'different-disks', subject: path, resource: id, text, cure }];
}

/** The LUNs whose data stays behind on the node that exported them. */
export function localLuns({ primitives }: Service, holder: Machine | undefined): Cause[] {
  if (!holder) return [];
  const isShared = (name: string): boolean => {
    const device = deviceNamed(holder, name);
    return !!device && (['drbd', 'iscsi'].includes(device.backing.driver) || device.below.some(isShared));
  };

  return (holder.lio?.backstores ?? []).flatMap(({ name, path = name, device }): Cause[] => {
    const isLocal = device ? !isShared(device) : !volumeAt(holder, path)?.disk;
    if (!isLocal || !primitives.some(({ id }) => id === name)) return [];
    const text = {
      ko: `${name} 리소스가 LUN으로 내보내는 ${path} 저장소는 노드마다 따로 있습니다.`,
      en: `${name} exports ${path} as a LUN, but each node has its own ${path}.`,
    };
    const cure = {
      ko: 'DRBD 장치나 공유 디스크처럼 모든 노드에서 내용이 같은 장치를 내보냅니다.',
      en: 'Export a device that has the same data on every node, such as a DRBD device or a shared disk.',
    };
    return [{ kind: 'different-disks', subject: path, resource: name, text, cure }];
  });
}
