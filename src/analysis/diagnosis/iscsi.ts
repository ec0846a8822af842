import { reach } from '../../network/reach';
import { nodeRecords } from '../../programs/storage/iscsi/database';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { noAcl } from '../causes/catalog';
import { initiatorFacts, lacksAcl, targetFacts } from '../facts/san';
import { type Cause, on } from './cause';
import { connectionCauses } from './connection';
import { nearName, withNearName } from './near-names';

/** Why a machine has no working session with a target that it has a node record for. */
export function iscsiCauses(world: World, machine: Machine): Cause[] {
  const { name, sessions } = initiatorFacts(machine);
  if (machine.power !== 'running' || sessions.length > 0) return [];
  return nodeRecords(machine).flatMap(({ target: iqn, portal: { address, port } }): Cause[] => {
    const network = connectionCauses(world, machine, address, port);
    const way = reach(world, machine.name, address);
    const target = way.kind === 'connected' ? world.machines[way.machine] : undefined;
    if (network.length > 0 || !target) return network;
    const allowed = Object.keys(targetFacts(target).acls);
    if (!lacksAcl(target, iqn, name)) return [];
    const text = noAcl(iqn, machine.name, name);
    const look = on(machine, 'cat /etc/iscsi/initiatorname.iscsi');
    return [{ kind: 'iscsi-acl', machine: machine.name, text: withNearName(text, nearName(name, allowed)), look }];
  });
}
