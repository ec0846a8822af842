/** A stand-in's resource is a file in /run that holds its state. */
import { entryOf } from '../../kernel/records';
import { exists, removeFileIfThere } from '../../machine/files';
import type { AgentCall } from '../../pacemaker/executor/agent';
import type { Machine } from '../../world/machine';
import type { RecordedBehaviour } from '../../world/rehearsal';
import type { World } from '../../world/world';

/** `demoted`: its promotion score is yet to be lowered. A number is the exit status with which its monitor fails. */
export type StandInState = 'started' | 'promoted' | 'demoted' | `${number}`;

const FOLDER = '/run/stand-ins';

export const baseIdOf = ({ resource }: AgentCall): string => resource.id.replace(/:\d+$/, '');

/** The instances of an anonymous clone can't be told apart on a node. */
export const statePath = (call: AgentCall): string =>
  `${FOLDER}/${call.parameters.CRM_meta_globally_unique === 'true' ? call.resource.id : baseIdOf(call)}`;

/** Undefined for a resource that was created in the rehearsal. */
export const recordOf = (call: AgentCall): RecordedBehaviour | undefined =>
  entryOf(call.world.rehearsal?.resources, baseIdOf(call));

/** Ends a resource behind the cluster's back. Returns whether a stand-in was running it. */
export function killStandIn(world: World, machine: Machine, resource: string): boolean {
  const path = `${FOLDER}/${resource}`;
  if (!machine.standIns || resource === '' || resource.includes('/') || !exists(machine, path)) return false;
  removeFileIfThere(machine, path, world.epoch + world.now);
  return true;
}
