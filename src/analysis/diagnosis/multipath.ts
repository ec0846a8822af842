import { devicePath, devicesOn, findDevice } from '../../storage/devices';
import type { Machine } from '../../world/machine';
import { type Cause, on } from './cause';
import { firstCure } from './experiment';
import { cannotStart, type Start, update } from './start';

const isMap = (device?: { backing: { driver: string } }) => device?.backing.driver === 'multipath';

/** Why a Filesystem resource can't use a multipathed disk on a machine. */
export async function multipathCauses(start: Start): Promise<Cause[]> {
  const { world, cluster, primitive, machine } = start;
  const { device: path = '' } = primitive.parameters;
  const device = findDevice(machine, path);
  const look = on(machine, 'multipath -ll');
  if (device) {
    const map = devicesOn(machine, device.name).find(isMap);
    if (!map) return [];
    const why = {
      ko: `${path} 장치는 멀티패스 장치(${devicePath(map)})의 경로 가운데 하나여서 직접 마운트할 수 없습니다.`,
      en: `${path} is one path of the multipath device ${devicePath(map)}, so it can't be mounted directly.`,
    };
    const fix = update(machine, primitive, 'device', devicePath(map));
    return [{ ...cannotStart('multipath-member', start, why, fix), look }];
  }
  const other = cluster.nodes.find((node) => isMap(findDevice(node.machine, path)))?.machine;
  if (!other || machine.units['multipathd.service']?.active === 'active') return [];
  const why = {
    ko: `${other.name}에 있는 멀티패스 장치(${path})가 이 노드에는 없습니다. multipathd가 실행되고 있지 않습니다.`,
    en: `It lacks the multipath device ${path}, which ${other.name} has: multipathd is not running.`,
  };
  const enable = on(machine, `mpathconf --enable --with_multipathd y && pcs resource cleanup ${primitive.id}`);
  const fix = await firstCure(world, [enable], (after) => !!findDevice(after.machines[machine.name] as Machine, path));
  return [{ ...cannotStart('multipath-off', start, why, fix), look: on(machine, 'systemctl status multipathd') }];
}
