import { refusingStore } from '../../servers/iscsid/locked-out';
import { disksBelow } from '../../storage/devices';
import { mountsOf } from '../../storage/mounts';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { type Cause, causeOn } from './cause';

/** Why a member has no key for a disk that it has mounted, if that is because the target has restarted. */
export function lostKeyCauses(world: World, machine: Machine): Cause[] {
  const { name, pacemaker, corosync } = machine;
  if (!pacemaker || !corosync?.quorum.quorate) return [];

  const wasFenced = world.history.some(
    ({ kind, time, facts }) =>
      kind === 'pacemaker.fenced' &&
      time >= pacemaker.startedAt &&
      facts.node === pacemaker.nodeName &&
      facts.ok &&
      facts.action !== 'on',
  );
  if (wasFenced) return [];

  const disks = Object.values(machine.devices ?? {})
    .filter((device) => mountsOf(machine, device).length > 0)
    .flatMap((device) => disksBelow(machine, device));

  return disks.flatMap((disk) => {
    const { server, backstore } = refusingStore(world, machine, disk) ?? {};
    if (!server || backstore?.reservations.persistent || server.bootedAt <= pacemaker.startedAt) return [];

    return causeOn(machine, {
      kind: 'lost-key',
      machine: name,
      ko: `디스크를 제공하는 ${server.name} 머신이 재시작하면서 등록된 키가 모두 사라졌습니다. 그 뒤 디스크가 다시 예약되었지만 ${name} 노드는 클러스터에 다시 합류할 때처럼 언펜싱되어야 키를 받습니다.`,
      en: `${server.name}, which serves the disk, lost all registered keys when it restarted. The disk has been reserved again, but ${name} gets a key only when it is unfenced, as on rejoining the cluster.`,
      look: `sg_persist -n -i -k /dev/${disk.name}`,
    });
  });
}
