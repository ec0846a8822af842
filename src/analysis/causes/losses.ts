/** What a fault took away that recovery needed, found by comparing with the cluster before it. */
import { entryOf } from '../../kernel/records';
import { reach } from '../../network/reach';
import { resolveHost } from '../../network/resolve';
import { type Cause, onEach } from '../diagnosis/cause';
import { findResources } from '../facts/primitives';
import { quorateNodes, unfencedMachines } from '../stress/fencing';
import type { Run } from '../stress/symptoms';

export const losses = (run: Run): Cause[] => [...lostVotes(run), ...lostFenceDevices(run)];

function lostVotes({ observer: { baseline, entries } }: Run): Cause[] {
  const { nodes, quorumDevices } = baseline.topology;
  const machine = quorumDevices.find((name) => nodes.some((node) => node.machine === name));
  if (machine === undefined || !entries.some((entry) => entry.kind === 'quorum.lost' && entry.machine !== machine))
    return [];
  const text = {
    ko: `쿼럼 장치(qnetd)가 클러스터 노드인 ${machine}에서 실행되므로, 이 노드를 잃으면 장치의 표도 함께 잃습니다. 쿼럼 장치는 클러스터 밖의 머신에 두어야 합니다.`,
    en: `The quorum device (qnetd) runs on the node ${machine}, so its vote is lost with that node. It belongs on a machine outside the cluster.`,
  };
  return [{ kind: 'quorum-device-on-node', machine, text, commands: onEach([machine], 'pcs quorum device remove') }];
}

function lostFenceDevices({ world, observer }: Run): Cause[] {
  const before = observer.baseline.world;
  const survivor = quorateNodes(world, observer).find(({ name }) => !observer.isolated.has(name))?.name;
  if (survivor === undefined || unfencedMachines(world, observer).length === 0) return [];
  return (findResources(before, 'stonith')?.primitives ?? []).flatMap(({ id, parameters }): Cause[] => {
    const [address] = resolveHost(before, survivor, parameters.ip ?? parameters.ipaddr ?? '');
    const [then, now] = [before, world].map((each) => address && reach(each, survivor, address).kind === 'connected');
    if (!then || now) return [];
    const server = world.rack?.bmcs.find((bmc) => bmc.address === address)?.machine;
    const isUnpowered = entryOf(world.machines, server ?? '')?.power === 'off';
    const text = isUnpowered
      ? {
          ko: `BMC는 서버와 함께 전원을 잃으므로, 전원이 끊긴 노드는 ${id} 같은 장치로 펜싱할 수 없습니다.`,
          en: `A BMC loses its power with its server, so a device such as ${id} can't fence a node after a power cut.`,
        }
      : {
          ko: `장애 전에는 응답하던 펜스 장치 ${id}(${address})에 장애 후에는 연결할 수 없습니다.`,
          en: `The fault also cuts off the fence device ${id} (${address}), which answered before.`,
        };
    const cure = {
      ko: 'PDU나 sbd처럼 이 장애의 영향을 받지 않는 장치를 두 번째 펜싱 레벨로 추가합니다.',
      en: "Add a second fencing level with a device that this fault doesn't affect, such as a PDU or sbd.",
    };
    return [{ kind: 'fence-device-lost', subject: isUnpowered ? 'bmc' : address, resource: id, text, cure }];
  });
}
