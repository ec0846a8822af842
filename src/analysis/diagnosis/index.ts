import { isLocked } from '../../kernel/locks';
import type { World } from '../../world/world';
import { clustersOf, machineOfNode } from '../facts/clusters';
import { primitivesIn } from '../facts/primitives';
import { distinctBy } from '../review/rule';
import { type Cause, keyOf, type Symptom, withNativeCommands } from './cause';
import { connectionCauses } from './connection';
import { replicationCauses } from './drbd-replication';
import { fencingCauses } from './fencing';
import { iscsiCauses } from './iscsi';
import { lostKeyCauses } from './lost-keys';
import { membershipCauses, quorumCauses } from './membership';
import { migrationCauses } from './migration';
import { restrictionCauses } from './placement';
import { resourceCauses } from './resource';
import { requestCauses } from './selinux';

export type { Cause, CauseKind, Symptom } from './cause';

/**
 * The causes of a symptom, the most direct first. Empty if the symptom isn't there or nothing is known to explain it.
 * Also empty if the lab locks the diagnosis. Experiments run on copies of the world.
 */
export async function diagnose(world: World, symptom: Symptom): Promise<Cause[]> {
  if (isLocked(world, 'diagnosis')) return [];

  const causes = (await causesOf(world, symptom)).map((cause) => withNativeCommands(world, cause));
  // A port that is closed on two machines needs a fix on each.
  return distinctBy(causes, (cause) => `${keyOf(cause)}@${cause.machines ?? cause.machine}`);
}

async function causesOf(world: World, symptom: Symptom): Promise<Cause[]> {
  switch (symptom.kind) {
    case 'resource':
      return resourceCauses(world, symptom.resource, symptom.node);
    case 'restriction':
      return restrictionCauses(world, symptom.resource, symptom.node);
    case 'migration':
      return migrationCauses(world, symptom.resource);
    case 'fencing':
      return fencingCauses(world, symptom.node);
    case 'cluster':
      return clusterCauses(world);
    case 'connection': {
      const from = machineOfNode(world, symptom.from);
      return from ? connectionCauses(world, from, symptom.host, symptom.port) : [];
    }
    case 'session': {
      const machine = machineOfNode(world, symptom.node);
      return machine ? iscsiCauses(world, machine) : [];
    }
    case 'reservation': {
      const machine = machineOfNode(world, symptom.node);
      return machine ? lostKeyCauses(world, machine) : [];
    }
    case 'request':
      return requestCauses(world, symptom.from, symptom.url);
    case 'membership':
    case 'quorum': {
      const machine = machineOfNode(world, symptom.node);
      return machine ? (symptom.kind === 'quorum' ? quorumCauses : membershipCauses)(world, machine) : [];
    }
  }
}

async function clusterCauses(world: World): Promise<Cause[]> {
  const causes: Cause[] = [];
  for (const { machine, cib, nodes } of clustersOf(world)) {
    causes.push(...quorumCauses(world, machine));
    for (const { id } of primitivesIn(cib)) causes.push(...(await resourceCauses(world, id)));
    for (const node of nodes) if (!node.online) causes.push(...membershipCauses(world, node.machine));
  }
  return [
    ...causes,
    ...Object.values(world.machines).flatMap((machine) => [
      ...iscsiCauses(world, machine),
      ...replicationCauses(world, machine),
    ]),
  ];
}
