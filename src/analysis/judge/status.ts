import type { World } from '../../world/world';
import { experiment } from '../diagnosis/experiment';
import { clustersOf } from '../facts/clusters';

export interface StatusText {
  /** Where the command was typed. */
  readonly machine: string;
  readonly text: string;
}

/** What `pcs status` prints in a copy of the world, on its best informed node. Null if no node runs Pacemaker. */
export async function statusText(world: World): Promise<StatusText | null> {
  const machine = clustersOf(world)[0]?.machine.name;
  const result = machine === undefined ? null : await experiment(world, { machine, text: 'pcs status' });
  return machine === undefined || !result ? null : { machine, text: `${result.stdout}${result.stderr}`.trimEnd() };
}
