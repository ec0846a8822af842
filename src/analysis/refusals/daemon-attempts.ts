/** Attempts that no program announces, because a daemon makes them. Their failure is part of the world. */
import { agents } from '../../agents/agents';
import { type Attempt, traceRefused } from '../../kernel/trace';
import { NO_DEVICE } from '../../pacemaker/fencer/outcome';
import { refreshDevices } from '../../pacemaker/fencer/registry';
import { capableDevices, deviceIds } from '../../pacemaker/fencer/search';
import { hasPacemaker } from '../../pacemaker/peers';
import { reloginAttempt } from '../../programs/storage/iscsi/attempts';
import type { FencingRecord } from '../../world/fencing';
import type { Machine } from '../../world/machine';

const deviceSearch = ({ target, action }: FencingRecord): Attempt => ({
  kind: 'fencing',
  target,
  repeat: (copy) =>
    copy.transact((world, { name, corosync }) => {
      const peers = Object.values(world.machines)
        .filter(hasPacemaker)
        .filter((peer) => peer.pacemaker.nodeName !== target && peer.pacemaker.fencer)
        .filter((peer) => corosync?.totem.members.includes(peer.corosync?.nodeId ?? 0));
      for (const peer of peers) refreshDevices(world, peer);
      if (peers.some((peer) => capableDevices(world, peer, action, target, agents).length > 0)) return true;

      const devices = [...new Set(peers.flatMap(deviceIds))].join(', ');
      return traceRefused(devices ? 'fence-device.not-covering' : 'fence-device.none', name, target, devices);
    }),
});

/** The fencings for which a machine found no device, and the logins that its iscsid keeps trying. */
export function daemonAttemptsOf({ pacemaker, iscsi }: Machine): Attempt[] {
  const latest = new Map(pacemaker?.fencing.map((record) => [record.target, record]));
  const unserved = [...latest.values()].filter(
    ({ execution, origin, action }) => execution === NO_DEVICE && origin === pacemaker?.nodeName && action !== 'on',
  );
  const broken = iscsi?.sessions.filter(({ wire }) => !wire) ?? [];
  return [...unserved.map(deviceSearch), ...broken.map(reloginAttempt)];
}
