import type { Element } from '../../../src/world/xml';
import { randomConstraints } from './constraints';
import { Dice } from './dice';
import { NodeHistory, runSomewhere } from './history';
import { pairs, tag, type Values } from './markup';
import { fenceDevice, guestMachine, randomService, remoteConnection, type Service } from './resources';

const MEMBER = { in_ccm: true, crmd: 'online', join: 'member', expected: 'member' };
const LOST = { in_ccm: false, crmd: 'offline', join: 'down', expected: 'member' };
const LEFT = { ...LOST, expected: 'down' };

/** A cluster of two to four nodes and up to six services, caught at some moment of its life. */
export function randomCib(seed: number): Element {
  const dice = new Dice(seed);
  const members = dice.some(2, 4, (index) => `node${index + 1}`);
  const fencing = dice.chance(65);
  const remotes = [...(dice.chance(15) ? ['remote1'] : []), ...(dice.chance(8) ? ['guest1'] : [])];
  const services = [
    ...(fencing ? [fenceDevice(dice)] : []),
    ...remotes.map((node) => (node === 'remote1' ? remoteConnection : guestMachine)(dice, node)),
    ...dice.some(1, 6, (index) => randomService(dice, `r${index}`)),
  ];
  const configuration = tag('configuration', {}, [
    tag('crm_config', {}, pairs('cluster_property_set', 'options', options(dice, fencing))),
    tag(
      'nodes',
      {},
      members.map((name) => nodeEntry(dice, name)),
    ),
    tag(
      'resources',
      {},
      services.map(({ xml }) => xml),
    ),
    tag('constraints', {}, randomConstraints(dice, services, [...members, ...remotes])),
    tag('rsc_defaults', {}, pairs('meta_attributes', 'defaults', { 'resource-stickiness': dice.maybe(35, 1, 100) })),
  ]);
  const root = {
    // It is valid, and loading the schema would take most of the real tool's time.
    'validate-with': 'none',
    crm_feature_set: '3.16.1',
    admin_epoch: 0,
    epoch: 1,
    num_updates: 0,
    'have-quorum': dice.chance(94) ? 1 : 0,
    'dc-uuid': 'node1',
    'execution-date': 1_709_294_400,
  };
  return tag('cib', root, [configuration, tag('status', {}, nodeStates(dice, members, services))]);
}

function options(dice: Dice, fencing: boolean): Values {
  return {
    'stonith-enabled': fencing,
    'symmetric-cluster': dice.maybe(3, false),
    'no-quorum-policy': dice.maybe(40, 'ignore', 'freeze', 'demote'),
    'placement-strategy': dice.maybe(18, 'utilization', 'balanced', 'minimal'),
    'maintenance-mode': dice.maybe(1, true),
  };
}

function nodeEntry(dice: Dice, name: string): Element {
  return tag('node', { id: name, uname: name }, [
    ...pairs('instance_attributes', `${name}-settings`, {
      standby: dice.maybe(8, 'on'),
      maintenance: dice.maybe(1, true),
    }),
    ...pairs('utilization', `${name}-capacity`, { cpu: dice.between(2, 10), memory: dice.between(2, 6) }),
  ]);
}

function nodeStates(dice: Dice, members: readonly string[], services: readonly Service[]): Element[] {
  const states = new Map<string, Values>(
    members.map((name, index) => [name, (index > 0 && dice.maybe(15, LOST, LOST, LEFT)) || MEMBER]),
  );
  const histories = new Map(
    members.filter((name) => states.get(name) !== LEFT).map((name) => [name, new NodeHistory(dice)]),
  );
  const onMembers = new Map(histories);
  const isNew = dice.chance(12);
  const failPercent = dice.pick([0, 0, 8, 20]);
  for (const service of isNew ? [] : services) {
    const needsMember = ['fence', 'remote', 'guest'].includes(service.kind);
    const [host] = runSomewhere(dice, service, needsMember ? onMembers : histories, failPercent);
    if (host === undefined || (service.kind !== 'remote' && service.kind !== 'guest')) continue;
    const node = service.id.replace(/-vm$/, '');
    if (service.kind === 'guest') {
      const connection = tag('primitive', { id: node, class: 'ocf', provider: 'pacemaker', type: 'remote' });
      histories.get(host)?.add(connection, 'started', 0);
    }
    states.set(node, { remote_node: true });
    histories.set(node, new NodeHistory(dice));
  }
  return [...states].map(([name, state]) => {
    const history = histories.get(name);
    const attributes = {
      ...history?.attributes,
      shutdown: state === MEMBER ? dice.maybe(3, 1_709_294_000) : undefined,
    };
    return tag('node_state', { id: name, uname: name, ...state }, [
      tag('transient_attributes', { id: name }, pairs('instance_attributes', `${name}-status`, attributes)),
      tag('lrm', { id: name }, [tag('lrm_resources', {}, history?.resources)]),
    ]);
  });
}
