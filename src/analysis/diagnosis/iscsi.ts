import { trace } from '../../kernel/trace';
import { reach } from '../../network/reach';
import { storedLoginAttempt } from '../../programs/storage/iscsi/attempts';
import { type NodeRecord, nodeRecords } from '../../programs/storage/iscsi/database';
import { joined } from '../../text/translated';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { noAcl } from '../causes/catalog';
import { initiatorFacts, lacksAcl, targetFacts } from '../facts/san';
import { describeStop } from '../refusals/describe';
import { type Cause, on } from './cause';
import { connectionCauses } from './connection';
import { nearName, withNearName } from './near-names';

/** Why a machine has no working session with a target that it has a node record for. */
export function iscsiCauses(world: World, machine: Machine): Cause[] {
  const { name, sessions } = initiatorFacts(machine);
  if (machine.power !== 'running' || sessions.length > 0) return [];
  return nodeRecords(machine).flatMap((record): Cause[] => {
    const { target: iqn, portal } = record;
    const { address, port } = portal;
    const network = connectionCauses(world, machine, address, port);
    const way = reach(world, machine.name, address);
    const target = way.kind === 'connected' ? world.machines[way.machine] : undefined;
    if (network.length > 0 || !target) return network;
    const allowed = Object.keys(targetFacts(target).acls);
    if (!lacksAcl(target, iqn, name)) return refusedLogin(world, machine, record);
    const text = noAcl(iqn, machine.name, name);
    const look = on(machine, 'cat /etc/iscsi/initiatorname.iscsi');
    return [{ kind: 'iscsi-acl', machine: machine.name, text: withNearName(text, nearName(name, allowed)), look }];
  });
}

/** The target is reached, and has an ACL for the configured name if it exists at all. */
function refusedLogin(world: World, { name }: Machine, record: NodeRecord): Cause[] {
  const refusal = trace(world, name, storedLoginAttempt(record));
  return refusal ? [{ kind: 'iscsi-login', machine: name, ...describeStop(world, name, refusal.stop) }] : [];
}

/** A cause about a missing disk, and what iSCSI has to do with it. */
export function withIscsiCauses(world: World, machine: Machine, cause: Cause): Cause[] {
  const isCutOff = nodeRecords(machine).length > 0 && initiatorFacts(machine).sessions.length === 0;
  const text = joined(cause.text, {
    ko: `${machine.name}에는 동작하는 iSCSI 세션이 없습니다.`,
    en: `${machine.name} has no working iSCSI session.`,
  });
  return [isCutOff ? { ...cause, text } : cause, ...iscsiCauses(world, machine)];
}
