/** Things that have the name or the count that a goal asks for, and are something else. */
import { SERVERS } from '../../../agents/facts/servers';
import { unitFacts } from '../../../analysis/facts/units';
import { exists, peekInode, realPath } from '../../../machine/files';
import { processName } from '../../../machine/systemd/processes';
import { lioOf } from '../../../servers/lio/state';
import { deviceNamed, findDevice } from '../../../storage/devices';
import type { Machine } from '../../../world/machine';
import type { BlockDevice } from '../../../world/storage';
import type { World } from '../../../world/world';
import type { Weakness } from './weakness';

const LISTENING_SERVERS = SERVERS.filter(({ port, isInKernel }) => port !== undefined && !isInKernel);

/** Debian's unit of this name is active whether or not it has started a server. */
const UMBRELLA = 'postgresql';

function imitatedServers(machine: Machine): Weakness[] {
  const { name, processes } = machine;
  const running = Object.values(processes).map(processName);

  return LISTENING_SERVERS.flatMap((server) =>
    server.units.flatMap((unit): Weakness[] => {
      if (!unitFacts(machine, unit).active || (server.processes ?? [unit]).some((each) => running.includes(each)))
        return [];
      if (unit === UMBRELLA && exists(machine, '/usr/bin/pg_ctlcluster')) return [];

      const text = {
        ko: `${name}의 ${unit} 유닛은 활성 상태이지만, 그 이름의 서버를 실행하지 않습니다.`,
        en: `The unit ${unit} on ${name} is active, but doesn't run the server of that name.`,
      };
      const advice = { ko: '패키지가 제공하는 유닛을 사용합니다.', en: "Use the package's unit." };
      return [{ id: 'imitated-server', key: unit, machines: [name], text, advice }];
    }),
  );
}

/** Hard links have their inode in common, and symbolic ones their path. */
function fileAt(machine: Machine, path: string): unknown {
  const inode = peekInode(machine, path);
  if (inode?.kind !== 'file') return path;

  return inode.names === undefined ? realPath(machine, path) : inode;
}

/** A device, and then all that it is a part of. A loop device is its file. */
function layersOf(machine: Machine, device: BlockDevice | undefined): unknown[] {
  if (!device) return [];
  if (device.type === 'loop' && device.backing.driver === 'file') return [fileAt(machine, device.backing.path)];

  return [device, ...device.below.flatMap((name) => layersOf(machine, deviceNamed(machine, name)))];
}

function overlappingBackstores(machine: Machine): Weakness[] {
  const stores = lioOf(machine).backstores.flatMap(({ name, path }) => {
    if (path === undefined) return [];

    const device = findDevice(machine, path);
    return { name, layers: device ? layersOf(machine, device) : [fileAt(machine, path)] };
  });
  const overlapping = stores.filter((one) =>
    stores.some(
      (other) => other !== one && (other.layers.includes(one.layers[0]) || one.layers.includes(other.layers[0])),
    ),
  );
  if (overlapping.length === 0) return [];

  const names = overlapping.map(({ name }) => name).join(', ');
  const text = {
    ko: `${machine.name}의 ${names} 백스토어가 같은 저장 공간을 사용하므로 서로의 데이터를 덮어씁니다.`,
    en: `The backstores ${names} on ${machine.name} share their storage, and so overwrite each other.`,
  };
  const advice = {
    ko: '백스토어마다 별도의 파일이나 장치를 사용합니다.',
    en: 'Give each a file or device of its own.',
  };
  return [{ id: 'overlapping-luns', machines: [machine.name], text, advice }];
}

export const imitations = ({ machines }: World): Weakness[] =>
  Object.values(machines)
    .filter(({ power }) => power === 'running')
    .flatMap((machine) => [...imitatedServers(machine), ...overlappingBackstores(machine)]);
