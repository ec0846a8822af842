import type { Element } from '../../../src/world/xml';
import { childNamed, copyElement, descendant, walk } from '../../../src/xml/walk';
import { Dice } from './dice';
import { pairs } from './markup';

type Mishap = (cib: Element, dice: Dice) => void;

function anyOf(dice: Dice, root: Element | undefined, ...names: string[]): Element | undefined {
  return dice.pick(root ? [...walk(root)].filter(({ name }) => names.includes(name)) : []);
}

/** Puts a set of pairs before the others, where it takes precedence. */
function override(owner: Element | undefined, kind: string, name: string, value: string): void {
  owner?.children.unshift(...pairs(kind, `variant-${name}-${owner.attributes.id}`, { [name]: value }));
}

const MISHAPS: readonly Mishap[] = [
  function nodeLost(cib, dice) {
    const state = anyOf(dice, cib, 'node_state');
    if (state?.attributes.crmd) Object.assign(state.attributes, { in_ccm: 'false', crmd: 'offline', join: 'down' });
  },
  function nodeInStandby(cib, dice) {
    override(anyOf(dice, descendant(cib, 'configuration', 'nodes'), 'node'), 'instance_attributes', 'standby', 'on');
  },
  function resourceDisabled(cib, dice) {
    const resource = anyOf(dice, descendant(cib, 'configuration', 'resources'), 'primitive', 'group', 'clone');
    override(resource, 'meta_attributes', 'target-role', 'Stopped');
  },
  function historyOfNodeRemoved(cib, dice) {
    anyOf(dice, cib, 'lrm_resources')?.children.splice(0);
  },
  function historyOfResourceRemoved(cib, dice) {
    const id = anyOf(dice, cib, 'lrm_resource')?.attributes.id;
    for (const list of [...walk(cib)].filter(({ name }) => name === 'lrm_resources'))
      list.children = list.children.filter(({ attributes }) => attributes.id !== id);
  },
  function monitorFailed(cib, dice) {
    const entries = [...walk(childNamed(cib, 'status') ?? cib)].filter(({ name }) => name === 'lrm_rsc_op');
    const monitor = dice.pick(entries.filter(({ attributes }) => Number(attributes.interval) > 0));
    if (!monitor) return;
    monitor.attributes['rc-code'] = '1';
    monitor.attributes['transition-magic'] = `0:1;${monitor.attributes['transition-key']}`;
  },
];

/** One of the given CIBs, after a mishap. */
export function variantCib(seed: number, originals: readonly (() => Element)[]): Element {
  const dice = new Dice(seed);
  const cib = copyElement(dice.pick(originals)());
  // Without a date, the real tool would go by the wall clock.
  cib.attributes['execution-date'] ??= '1709294400';
  dice.pick(MISHAPS)(cib, dice);
  return cib;
}
