import { hasModule } from '../../machine/modules';
import { CommandError } from '../../programs/kit/errors';
import { CONFIG_FILE, readConfig } from '../../programs/storage/drbd/config';
import { type Plan, plansFor } from '../../programs/storage/drbd/plans';
import { isClient } from '../../programs/storage/drbd/resource';
import { findDevice } from '../../storage/devices';
import { layoutOf } from '../../storage/drbd/metadata';
import { sidesOn, sidesPerPeer } from '../../storage/drbd/side';
import { deviceName, diskState } from '../../storage/drbd/states';
import { placeOf, readContent } from '../../storage/io';
import type { Translated } from '../../text/translated';
import { select } from '../facts/primitives';
import { type Cause, on } from './cause';
import { replicationCauses } from './drbd-replication';
import { cannotStart, missingOrder, type Start } from './start';

/** Why an ocf:linbit:drbd resource can't start on a machine. */
export function drbdStartCauses(start: Start): Cause[] {
  const { world, primitive, machine } = start;
  const { drbd_resource: name = '', drbdconf = CONFIG_FILE } = primitive.parameters;
  const cause = (text: Translated, look: string, subject?: string): Cause[] => [
    { ...cannotStart('drbd-setup', start, text), subject, look: on(machine, look) },
  ];
  if (!hasModule(machine, 'drbd'))
    return cause(
      { ko: 'drbd 커널 모듈이 설치되어 있지 않습니다.', en: 'The drbd kernel module is not installed.' },
      'modinfo drbd',
    );
  let plans: Plan[];
  try {
    plans = plansFor(machine, readConfig(machine, drbdconf), name);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    const said = error.message.trim();
    return cause(
      { ko: `drbdadm이 설정을 거부합니다: ${said}`, en: `drbdadm rejects its configuration: ${said}` },
      `drbdadm dump ${name}`,
    );
  }
  return plans.flatMap(({ own }) => {
    if (isClient(own)) return [];
    const disk = findDevice(machine, own.disk);
    if (!disk)
      return cause(
        { ko: `하위 디스크(${own.disk})가 없습니다.`, en: `The backing disk ${own.disk} doesn't exist.` },
        'lsblk -p',
        own.disk,
      );
    const place = placeOf(world, machine, disk.name);
    if (own['meta-disk'] !== 'internal' || readContent(place, 'drbd', layoutOf(disk).metaOffset)) return [];
    return cause(
      {
        ko: `${own.disk}에 DRBD 메타데이터가 없습니다(drbdadm create-md).`,
        en: `${own.disk} has no DRBD metadata (drbdadm create-md).`,
      },
      `drbdadm up ${name}`,
      own.disk,
    );
  });
}

/** Why a Filesystem resource can't mount a DRBD device on a machine. */
export function drbdDeviceCauses(start: Start): Cause[] {
  const { world, cluster, primitive, machine } = start;
  const device = findDevice(machine, primitive.parameters.device ?? '');
  const side = sidesOn(world, machine).find(({ resource }) => deviceName(resource) === device?.name);
  // The device appears only when its own resource has started.
  if (!side) return [];
  const { resource } = side;
  const disks = sidesPerPeer(side).map(({ connection }) => connection.peer?.disk);
  if (![diskState(resource), ...disks].includes('UpToDate')) {
    const why = {
      ko: `DRBD 리소스 ${resource.name}의 디스크가 ${diskState(resource)} 상태이고, 연결된 노드에도 UpToDate인 데이터가 없습니다.`,
      en: `The disk of the DRBD resource ${resource.name} is ${diskState(resource)}, and no connected peer is UpToDate.`,
    };
    const look = on(machine, `drbdadm status ${resource.name}`);
    return [{ ...cannotStart('drbd-no-data', start, why), look }, ...replicationCauses(world, machine)];
  }
  const [replica] = select(cluster.cib, `drbd drbd_resource=${resource.name}`);
  return missingOrder(start, replica, (_, id) => ({
    ko: `${id} 리소스가 승격된 뒤에 시작한다는 보장이 없습니다.`,
    en: `Nothing makes it wait for the promotion of ${id}.`,
  }));
}
