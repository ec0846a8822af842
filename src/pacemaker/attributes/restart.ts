import { schedule } from '../../kernel/events';
import type { World } from '../../world/world';
import { withNodeStateChild } from '../cib/status';
import { ATTRIBUTE_MANAGER, editLiveCib } from '../cib/write';
import { logMessage } from '../journal';
import { type PacemakerMachine, partition } from '../peers';
import { exchangeAttributes, forgetNode } from './attributes';

/**
 * Starts a new attribute manager beside a running controller. It learns the other nodes' attributes again. Those of its
 * own node, such as promotion scores and fail counts, are lost everywhere.
 */
export function restartAttributeManager(world: World, machine: PacemakerMachine): void {
  const { nodeName } = machine.pacemaker;
  logMessage(world, machine, 'attrd', 'notice', 'Starting Pacemaker node attribute manager');
  for (const peer of partition(world, machine.name)) {
    if (peer.name === machine.name) continue;
    forgetNode(world, peer, nodeName);
    exchangeAttributes(peer, machine);
  }

  const section = 'transient_attributes';
  editLiveCib(world, machine.name, (cib) => withNodeStateChild(cib, nodeName, section, null), ATTRIBUTE_MANAGER);
  const by = `deletion of ${section}[@id='${machine.pacemaker.nodeId}']`;
  schedule(world, 0, 'pacemaker.attribute-changed', { machine: machine.name, name: section, by });
}
