import { plain } from '../../kernel/plain';
import type { World } from '../../world/world';
import type { liveCib } from '../cib/live';
import { isRemoteNode, nodeStateOf, withNodeState, withNodeStateChild, withRemoteState } from '../cib/status';
import { editLiveCib } from '../cib/write';
import { logMessage } from '../journal';
import { isDc, type PacemakerMachine } from '../peers';
import { unixSeconds } from '../time';
import { presenceFacts } from './presence';

/** Records in the CIB that a node was fenced, and clears its resource history. */
function writeFenced(world: World, machine: PacemakerMachine, target: string): void {
  editLiveCib(world, machine.name, (cib) => {
    if (isRemoteNode(cib, target) || nodeStateOf(cib, target)?.attributes.remote_node) {
      const facts = { in_ccm: 'false', 'crm-debug-origin': 'send_stonith_update' };
      const fenced = withRemoteState(cib, target, { ...facts, node_fenced: String(unixSeconds(world)) });
      return withNodeStateChild(fenced, target, 'lrm', null);
    }
    const id = nodeStateOf(cib, target)?.attributes.id ?? idOf(cib, target);
    if (id === undefined) return cib;
    const seen = nodeStateOf(cib, target)?.attributes.in_ccm !== undefined;
    const state = withNodeState(cib, id, target, {
      ...presenceFacts(world, undefined, { ...(!seen && { member: false }), controller: false }),
      'crm-debug-origin': 'send_stonith_update',
      join: 'down',
      expected: 'down',
    });
    return withNodeStateChild(withNodeStateChild(state, target, 'lrm', null), target, 'transient_attributes', null);
  });
}

function idOf(cib: NonNullable<ReturnType<typeof liveCib>>, target: string): string | undefined {
  const nodes = cib.children[0]?.children.find((child) => child.name === 'nodes');
  return nodes?.children.find((node) => node.attributes.uname === target)?.attributes.id;
}

/** Gets a fenced node into the CIB. That is the DC's job, so without a surviving DC it waits for the next one. */
export function noteFenced(world: World, machine: PacemakerMachine, target: string): void {
  const { controller } = machine.pacemaker;
  const writer = controller.dc === target ? null : controller.dc;
  if (isDc(machine)) writeFenced(world, machine, target);
  if (writer) return;

  controller.fenced = [...new Set(controller.fenced).add(target)];
  const was = controller.dc ? 'was' : 'may have been';
  logMessage(world, machine, 'controld', 'notice', `Fencing target ${target} ${was} our leader`);
}

/** Makes a new DC record earlier fencing results, in case the previous DC was lost before it wrote them. */
export function writeEarlierFencing(world: World, dc: PacemakerMachine): void {
  const { controller } = dc.pacemaker;
  for (const target of plain(controller.fenced ?? [])) {
    logMessage(world, dc, 'controld', 'notice', `Marking ${target}, target of a previous stonith action, as clean`);
    writeFenced(world, dc, target);
  }
  delete controller.fenced;
}
