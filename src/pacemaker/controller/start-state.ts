/** PCMK_node_start_state, which forces a node to join in standby or online. */
import { settingsOf } from '../../machine/systemd/sysconfig';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { element } from '../../xml/new';
import { ensurePath, findPath, updateAt, withAttributes } from '../../xml/tree';
import { editLiveCib } from '../cib/write';
import { logMessage } from '../journal';
import type { PacemakerMachine } from '../peers';

function withStandby(node: Element, value: string): Element {
  const present = findPath(node, ({ name, attributes }) => name === 'nvpair' && attributes.name === 'standby');
  if (present) return updateAt(node, present, (pair) => withAttributes(pair, { value }));
  const { root, path } = ensurePath(node, ['instance_attributes']);
  return updateAt(root, path, (set) => {
    const id = set.attributes.id ?? `nodes-${node.attributes.id}`;
    const pair = element('nvpair', { id: `${id}-standby`, name: 'standby', value });
    return { ...withAttributes(set, { id }), children: [...set.children, pair] };
  });
}

/**
 * Applies PCMK_node_start_state at a controller's first join. Later joins, such as after a split, keep the
 * administrator's setting.
 */
export function forceStartState(world: World, machine: PacemakerMachine): void {
  const state = settingsOf(machine, 'pacemaker').PCMK_node_start_state?.toLowerCase() ?? 'default';
  const { controller, nodeName } = machine.pacemaker;
  if (state === 'default' || controller.startStateRead) return;
  controller.startStateRead = true;
  if (state !== 'standby' && state !== 'online') {
    logMessage(
      world,
      machine,
      'controld',
      'warning',
      `Unrecognized start state '${state}', using 'default' (${nodeName})`,
    );
    return;
  }
  const text = `Forcing node ${nodeName} to join in ${state} state per configured environment`;
  logMessage(world, machine, 'controld', 'notice', text);
  editLiveCib(world, machine.name, (cib) => {
    const path = findPath(cib, ({ name, attributes }) => name === 'node' && attributes.uname === nodeName);
    return path ? updateAt(cib, path, (node) => withStandby(node, state === 'standby' ? 'on' : 'off')) : cib;
  });
}
