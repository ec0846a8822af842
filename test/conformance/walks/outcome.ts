// What is compared after each step of a walk. The same code reads the real cluster and the simulated one.
import type { Element } from '../../../src/world/xml';
import { parseXml } from '../../../src/xml/parse';

/** Facts by their names, such as `runs web`. */
export type Facts = Record<string, string>;

export const NODES = ['node1', 'node2', 'node3'];
export const full = (node: string): string => `${node}.example.com`;

const HOSTS = NODES.map(full).join(' ');
const NODE_FLAGS = ['online', 'standby', 'standby_onfail', 'maintenance', 'pending', 'unclean'];

export const SETUP = [
  `pcs host auth -u hacluster -p centos ${HOSTS}`,
  `pcs cluster setup walk ${HOSTS} --start --wait=120`,
  'crm_attribute -n load-threshold -v 9000%',
  `pcs stonith create fence fence_lab ip=10.0.0.1 pcmk_host_list="${HOSTS}"`,
];
export const LOOK = 'test -e /run/seen || echo REBOOTED; ip -4 addr show eth1; crm_mon -1rf --output-as=xml';
/** Leaves a file that a reboot removes. */
export const MARK = ': > /run/seen';
/** The real DC counts this failure once or twice, by a race. A replay follows the recording there, and goes on. */
export const FAIL_COMMAND = /^crm_resource --fail -r (\S+)/;

const nodeName = ({ attributes }: Element) => attributes.name?.split('.')[0] ?? '';
/** Clone instances lose their numbers. */
const resourceName = ({ attributes }: Element) => attributes.id?.split(':')[0];
const flags = ({ attributes }: Element, names: string[]) => names.filter((name) => attributes[name] === 'true');
const below = (element: Element, name: string): Element[] =>
  element.children.flatMap((child) => (child.name === name ? child : below(child, name)));

/** The facts in one node's answer to LOOK, which is null if the node is off. */
export function digest(answer: string | null): Facts {
  if (answer === null) return { power: 'off' };
  const status = answer.includes('<nodes>') && parseXml(answer.slice(answer.indexOf('<pacemaker-result')));
  return {
    power: answer.includes('REBOOTED') ? 'rebooted' : 'on',
    addresses: (answer.match(/(?<=inet 192\.168\.90)\.2\d\d/g) ?? []).sort().join(' '),
    ...(status ? clusterFacts(status) : { cluster: 'stopped' }),
  };
}

function clusterFacts(status: Element): Facts {
  const facts = new Map<string, string[]>();
  const add = (name: string, value: string) => facts.set(name, [...(facts.get(name) ?? []), value]);
  const within = (section: string, name: string) => below(status, section).flatMap((each) => below(each, name));

  for (const dc of below(status, 'current_dc')) {
    add('dc', nodeName(dc));
    add('cluster', dc.attributes.with_quorum === 'true' ? 'quorate' : 'no quorum');
  }
  for (const node of within('nodes', 'node')) add(nodeName(node), flags(node, NODE_FLAGS).join(' ') || 'offline');

  for (const resource of within('resources', 'resource')) {
    const state = [resource.attributes.role, ...flags(resource, ['failed', 'blocked', 'orphaned'])];
    if (resource.attributes.managed === 'false') state.push('unmanaged');
    for (const node of below(resource, 'node'))
      add(`runs ${resourceName(resource)}`, [nodeName(node), ...state].join(' '));
  }

  for (const node of within('node_history', 'node'))
    for (const history of below(node, 'resource_history')) {
      const count = history.attributes['fail-count'];
      if (count) add(`fails ${resourceName(history)}`, `${nodeName(node)}=${count}`);
    }
  return Object.fromEntries([...facts].map(([name, values]) => [name, values.sort().join(', ')]));
}

/** The facts that have changed, with null for those that are gone. A recorded step keeps only these. */
export function changes(before: Facts, after: Facts): Record<string, string | null> {
  const names = Object.keys({ ...before, ...after }).filter((name) => before[name] !== after[name]);
  return Object.fromEntries(names.map((name) => [name, after[name] ?? null]));
}

/** Every node's facts, named like `node1: runs web`. */
export const flat = (views: Record<string, Facts>): Facts =>
  Object.fromEntries(
    Object.entries(views).flatMap(([node, facts]) =>
      Object.entries(facts).map(([name, value]) => [`${node}: ${name}`, value]),
    ),
  );
