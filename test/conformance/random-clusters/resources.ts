import type { Element } from '../../../src/world/xml';
import type { Dice } from './dice';
import { pairs, tag, type Values } from './markup';

/** A top-level resource. */
export interface Service {
  readonly id: string;
  readonly kind: 'primitive' | 'group' | 'clone' | 'promotable' | 'fence' | 'remote' | 'guest';
  readonly xml: Element;
  readonly primitives: readonly Element[];
}

const DUMMY = { class: 'ocf', provider: 'pacemaker', type: 'Dummy' };

function commonMeta(dice: Dice): Values {
  return {
    'target-role': dice.maybe(6, 'Stopped', 'Stopped', 'Started'),
    'resource-stickiness': dice.maybe<string | number>(20, 0, 1, 100, 1000, 'INFINITY'),
    priority: dice.maybe(8, 1, 10),
    'is-managed': dice.maybe(2, false),
    'migration-threshold': dice.maybe(15, 1, 2),
  };
}

function primitive(dice: Dice, id: string, meta: Values, agent: Values = DUMMY): Element {
  const promotable = agent.type === 'Stateful';
  const onFail = dice.maybe(15, 'restart', 'stop', 'ignore', 'block', 'standby', promotable ? 'demote' : 'restart');
  const monitors = promotable
    ? [
        tag('op', { id: `${id}-promoted`, name: 'monitor', interval: '10s', role: 'Promoted', 'on-fail': onFail }),
        tag('op', { id: `${id}-unpromoted`, name: 'monitor', interval: '11s', role: 'Unpromoted' }),
      ]
    : [tag('op', { id: `${id}-monitor`, name: 'monitor', interval: '10s', 'on-fail': onFail })];
  return tag('primitive', { id, ...agent }, [
    ...pairs('meta_attributes', `${id}-meta`, meta),
    ...pairs('utilization', `${id}-load`, { cpu: dice.maybe(60, 1, 1, 2, 3), memory: dice.maybe(20, 1, 2) }),
    tag('operations', {}, dice.chance(85) ? monitors : []),
  ]);
}

function group(dice: Dice, id: string, meta: Values, agent?: Values): { xml: Element; primitives: Element[] } {
  const primitives = dice.some(2, 3, (index) =>
    primitive(dice, `${id}m${index}`, dice.chance(25) ? commonMeta(dice) : {}, agent),
  );
  return { xml: tag('group', { id }, [...pairs('meta_attributes', `${id}-meta`, meta), ...primitives]), primitives };
}

const single = (id: string, kind: Service['kind'], xml: Element): Service => ({ id, kind, xml, primitives: [xml] });

function clone(dice: Dice, id: string, promotable: boolean): Service {
  const agent = promotable ? { ...DUMMY, type: 'Stateful' } : DUMMY;
  const inner = dice.chance(15)
    ? group(dice, `${id}g`, {}, agent)
    : single(id, 'primitive', primitive(dice, `${id}p`, {}, agent));
  const meta = pairs('meta_attributes', `${id}-meta`, {
    ...commonMeta(dice),
    promotable: promotable || undefined,
    'promoted-max': promotable ? dice.maybe(15, 2) : undefined,
    'clone-max': dice.maybe(25, 1, 2, 3),
    interleave: dice.maybe(50, true),
    ordered: dice.maybe(10, true),
    notify: dice.maybe(20, true),
  });
  const kind = promotable ? 'promotable' : 'clone';
  return { id, kind, xml: tag('clone', { id }, [...meta, inner.xml]), primitives: inner.primitives };
}

export function randomService(dice: Dice, id: string): Service {
  const kind = dice.pick(['primitive', 'primitive', 'primitive', 'group', 'group', 'clone', 'promotable'] as const);
  if (kind === 'group') return { id, kind, ...group(dice, id, commonMeta(dice)) };
  if (kind !== 'primitive') return clone(dice, id, kind === 'promotable');
  return single(id, kind, primitive(dice, id, { ...commonMeta(dice), 'allow-migrate': dice.maybe(20, true) }));
}

export const fenceDevice = (dice: Dice): Service =>
  single('fence', 'fence', primitive(dice, 'fence', {}, { class: 'stonith', type: 'fence_xvm' }));

export function remoteConnection(dice: Dice, node: string): Service {
  const meta = { 'target-role': dice.maybe(8, 'Stopped') };
  return single(node, 'remote', primitive(dice, node, meta, { ...DUMMY, type: 'remote' }));
}

export function guestMachine(dice: Dice, node: string): Service {
  const meta = { 'remote-node': node, 'target-role': dice.maybe(8, 'Stopped') };
  return single(`${node}-vm`, 'guest', primitive(dice, `${node}-vm`, meta));
}
