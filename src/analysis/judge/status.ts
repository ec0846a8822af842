import { nativeCommand } from '../../machine/packages/native-command';
import type { World } from '../../world/world';
import { forRehearsal } from '../diagnosis/cause';
import { experiment } from '../diagnosis/experiment';
import { clustersOf } from '../facts/clusters';

export interface StatusText {
  /** Where the command was typed. */
  readonly machine: string;
  /** Absent for `pcs status`. */
  readonly command?: string;
  readonly text: string;
}

/** What `pcs status` prints in a copy of the world, on its best informed node. Null if no node runs Pacemaker. */
export async function statusText(world: World): Promise<StatusText | null> {
  const node = clustersOf(world)[0]?.machine;
  if (!node) return null;

  const command = nativeCommand(node, forRehearsal(world, 'pcs status'));
  const result = await experiment(world, { machine: node.name, text: command });
  if (!result) return null;

  const text = `${result.stdout}${result.stderr}`.trimEnd();
  return { machine: node.name, ...(command === 'crm status' && { command }), text };
}
