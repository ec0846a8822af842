import { liveCib } from '../../../../pacemaker/cib/live';
import { hasPacemaker } from '../../../../pacemaker/peers';
import { runScheduler } from '../../../../pacemaker/scheduler';
import { type Action, keyOf, operationOf, runs } from '../../../../pacemaker/scheduler/plan/action';
import { readInterval } from '../../../../pacemaker/scheduler/values/interval';
import { withoutComments } from '../../../../xml/parse';
import { EX, type Tool } from '../tool';

const WAIT_LIMIT = 60 * 60 * 1000;
/** It looks at the cluster so often, and waits as long before it looks first. */
const LOOK_EVERY = 2000;

/** Something that the cluster will do or is doing: what the scheduler wants, notifications left out. */
function isPending(action: Action): boolean {
  return runs(action) && !action.pseudo && operationOf(action) !== 'notify';
}

/** What the scheduler would have done of the CIB as it is; null while there is none. */
function pendingActions(tool: Tool): Action[] | null {
  const cib = liveCib(tool.process.machine);
  return cib
    ? runScheduler(withoutComments(cib), tool.now, { release: tool.release }).plan.actions.filter(isPending)
    : null;
}

/**
 * `--wait`: until the scheduler would do nothing any more, or the timeout is over. It asks the scheduler itself, every two
 * seconds.
 */
export async function waitForCluster(tool: Tool): Promise<number> {
  const { process } = tool;
  const timeout = readInterval(tool.args.value('timeout')) ?? WAIT_LIMIT;
  const end = process.world.now + timeout;
  let pending: Action[] = [];
  do {
    if (process.world.now >= end) return giveUp(tool, pending);
    await process.sleep(LOOK_EVERY);
    const found = hasPacemaker(process.machine) ? pendingActions(tool) : null;
    if (!found) return notConnected(tool);
    pending = found;
  } while (pending.length > 0);
  return EX.ok;
}

function notConnected(tool: Tool): number {
  tool.error('Could not connect to the CIB: Transport endpoint is not connected');
  tool.complain('Error performing operation: Not connected\n');
  return EX.disconnected;
}

function giveUp(tool: Tool, pending: readonly Action[]): number {
  if (pending.length > 0) tool.print('Pending actions:\n');
  for (const action of pending)
    tool.print(`\tAction ${action.id}: ${keyOf(action)}${action.node ? `\ton ${action.node.name}` : ''}\n`);
  tool.error('Error performing operation: Timeout occurred');
  return EX.timeout;
}
