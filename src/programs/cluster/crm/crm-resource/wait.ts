import { liveCib } from '../../../../pacemaker/cib/live';
import { hasPacemaker } from '../../../../pacemaker/peers';
import { runScheduler } from '../../../../pacemaker/scheduler';
import { type Action, keyOf, operationOf, runs } from '../../../../pacemaker/scheduler/plan/action';
import { withoutComments } from '../../../../xml/parse';
import { EX, type Tool } from '../tool';
import { LOOK_EVERY_MS, timedOut, timeoutOf } from './timeout';

const DEFAULT_TIMEOUT_MS = 60 * 60 * 1000;

const isDisconnected = ({ isLive, process }: Tool) => isLive && !hasPacemaker(process.machine);

/** The work that the cluster has yet to do. Notifications only accompany it. */
function backlog(tool: Tool): Action[] {
  const cib = (tool.isLive && liveCib(tool.process.machine)) || tool.readCib();
  const { plan } = runScheduler(withoutComments(cib), tool.now, { release: tool.release });
  return plan.actions.filter((action) => runs(action) && !action.pseudo && operationOf(action) !== 'notify');
}

/** `--wait`: ends when a look at the cluster finds nothing left to do. Even the first look follows a pause. */
export async function waitForCluster(tool: Tool): Promise<number> {
  const looks = Math.ceil((timeoutOf(tool) ?? DEFAULT_TIMEOUT_MS) / LOOK_EVERY_MS);
  for (let look = 0; !isDisconnected(tool); look++) {
    const pending = look === 0 ? null : backlog(tool);
    if (pending?.length === 0) return EX.ok;
    if (pending && look >= looks) return giveUp(tool, pending);
    await tool.process.sleep(LOOK_EVERY_MS);
  }
  tool.error('Could not connect to the CIB: Transport endpoint is not connected');
  tool.complain('Error performing operation: Not connected\n');
  return EX.disconnected;
}

function giveUp(tool: Tool, pending: readonly Action[]): number {
  tool.print('Pending actions:\n');
  for (const action of pending.toReversed())
    tool.print(`\tAction ${action.id}: ${keyOf(action)}${action.node ? `\ton ${action.node.name}` : ''}\n`);
  return timedOut(tool);
}
