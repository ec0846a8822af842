import { reach } from '../../network/reach';
import { nodeRecords } from '../../programs/storage/iscsi/database';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { initiatorFacts, targetFacts } from '../facts/san';
import { type Cause, on } from './cause';
import { connectionCauses } from './connection';
import { nearName, withNearName } from './near-names';

/** Why a machine has no working session with a target that it has a node record for. */
export function iscsiCauses(world: World, machine: Machine): Cause[] {
  const { name, sessions } = initiatorFacts(machine);
  if (machine.power !== 'running' || sessions.length > 0) return [];
  return nodeRecords(machine).flatMap(({ portal: { address, port } }): Cause[] => {
    const network = connectionCauses(world, machine, address, port);
    const way = reach(world, machine.name, address);
    const target = way.kind === 'connected' ? world.machines[way.machine] : undefined;
    if (network.length > 0 || !target) return network;
    const allowed = Object.keys(targetFacts(target).acls);
    if (allowed.length === 0 || allowed.includes(name)) return [];
    const text = {
      ko: `${target.name}의 타깃에 ${machine.name}의 이니시에이터 이름(${name})에 대한 ACL이 없습니다.`,
      en: `The target on ${target.name} has no ACL for ${name}, the initiator name of ${machine.name}.`,
    };
    const look = on(machine, 'cat /etc/iscsi/initiatorname.iscsi');
    return [{ kind: 'iscsi-acl', machine: machine.name, text: withNearName(text, nearName(name, allowed)), look }];
  });
}
