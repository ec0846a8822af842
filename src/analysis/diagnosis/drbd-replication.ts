import { type Side, sidesOn, sidesPerPeer } from '../../storage/drbd/side';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { divergedFrom } from '../facts/drbd';
import { type Cause, on } from './cause';
import { connectionCauses } from './connection';

/** Why a machine's DRBD resources aren't connected to their peers. */
export function replicationCauses(world: World, machine: Machine): Cause[] {
  const faces = machine.power === 'running' ? sidesOn(world, machine).flatMap(sidesPerPeer) : [];
  return faces.flatMap((face) => (face.connection.peer ? [] : separation(face)));
}

function separation({ world, machine, resource, connection: { link, peerName } }: Side): Cause[] {
  const { name } = resource;
  const peer = divergedFrom(world, resource).find(({ hostname }) => hostname === peerName);
  const look = on(machine, `drbdadm status ${name}`);
  if (peer) {
    const machines = [machine.name, peer.name].sort();
    const [a, b] = machines;
    // Either side's changes may be the ones to keep, so there is no fix.
    const text = {
      ko: `DRBD 리소스 ${name}에 스플릿 브레인이 발생했습니다. ${a}, ${b} 노드가 서로 연결되지 않은 채 각자 데이터를 바꿨으므로 한쪽의 변경을 버려야 합니다(--discard-my-data).`,
      en: `The DRBD resource ${name} has a split brain: ${a} and ${b} both changed it while disconnected. One of them must discard its changes (--discard-my-data).`,
    };
    return [{ kind: 'split-brain', subject: name, machine: machine.name, machines, text, look }];
  }
  if (link) return connectionCauses(world, machine, link.remote.address, link.remote.port);
  const text = {
    ko: `${machine.name}의 DRBD 리소스 ${name} 연결이 StandAlone 상태여서 다시 접속을 시도하지 않습니다.`,
    en: `The DRBD resource ${name} is StandAlone on ${machine.name}, so it doesn't try to reconnect.`,
  };
  const fix = on(machine, `drbdadm connect ${name}`);
  return [{ kind: 'drbd-standalone', subject: name, machine: machine.name, text, look, fix }];
}
