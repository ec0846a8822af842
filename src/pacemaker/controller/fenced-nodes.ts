import { plain } from '../../kernel/plain';
import type { FencingRecord } from '../../world/fencing';
import type { World } from '../../world/world';
import { liveCib } from '../cib/live';
import { isRemoteNode, nodeStateOf, withNodeState, withNodeStateChild, withRemoteState } from '../cib/status';
import { editLiveCib } from '../cib/write';
import { logMessage } from '../journal';
import type { PacemakerMachine } from '../peers';
import { unixSeconds } from '../time';
import { presenceFacts } from './presence';

/** Records in the CIB that a node was fenced, and clears its resource history. */
export function writeFenced(world: World, machine: PacemakerMachine, target: string): void {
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

/** Whether the CIB has the node. The fencer accepts any name as a target. */
export function isKnownNode(machine: PacemakerMachine, name: string): boolean {
  const cib = liveCib(machine);
  return cib !== null && Boolean(nodeStateOf(cib, name) ?? idOf(cib, name) ?? isRemoteNode(cib, name));
}

/** Keeps a fencing that no DC can record. Meanwhile the node that executed it writes it to the CIB. */
export function rememberForNextDc(world: World, machine: PacemakerMachine, { delegate, target }: FencingRecord): void {
  const { controller, nodeName } = machine.pacemaker;
  controller.fenced = [...new Set(controller.fenced).add(target)];
  const was = controller.dc === target ? 'was' : 'may have been';
  logMessage(world, machine, 'controld', 'notice', `Fencing target ${target} ${was} our leader`);
  if (delegate === nodeName) writeFenced(world, machine, target);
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
