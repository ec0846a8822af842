/** The nodes of a recorded cluster, and the state in which each begins. */
import { entryOf } from '../../../kernel/records';
import { nodeStateOf } from '../../../pacemaker/cib/status';
import type { Cluster } from '../../../pacemaker/scheduler/model/cluster';
import type { Node } from '../../../pacemaker/scheduler/model/resource';
import { isTrue } from '../../../pacemaker/scheduler/values/interval';
import type { RehearsalMachine } from '../../../world/rehearsal';
import type { Element } from '../../../world/xml';
import { childNamed, descendant, walk } from '../../../xml/walk';

/** Of two entries with one name, as a reinstalled node leaves them, the one that is online counts. */
export function membersOf({ nodes }: Cluster): Node[] {
  const members = nodes.filter(({ kind }) => kind === 'cluster');
  const namesakes = (node: Node) => members.filter(({ name }) => name.toLowerCase() === node.name.toLowerCase());
  return members.filter((node) => node === (namesakes(node).find(({ online }) => online) ?? namesakes(node)[0]));
}

export const remotesOf = ({ nodes }: Cluster): Node[] =>
  nodes.filter(({ kind, connection }) => kind === 'remote' && connection !== null);

export function stateOf({ cib }: Cluster, node: Node): RehearsalMachine['state'] {
  // The cluster connects to a remote node again after fencing it.
  if (node.kind === 'remote') return 'online';
  const { in_ccm: isMember, crmd } = nodeStateOf(cib, node.name)?.attributes ?? {};
  // At the end of its shutdown a node still counts as online, but its vote is gone.
  if (!isTrue(isMember) && !node.unclean && node.active.length === 0) return 'stopped';
  if (node.online && !node.pending && crmd === 'online') return node.unclean ? 'condemned' : 'online';
  if (isTrue(isMember)) return 'joining';
  return node.unclean ? 'lost' : 'stopped';
}

/** A transcript's prompt and the hypervisor allow fewer names than Pacemaker does. */
export function machineNamer(): (node: string) => string {
  const taken = new Set(['host']);
  return (node) => {
    const short = /^\d+\./.test(node) ? node : node.replace(/\..*/, '');
    const stem = short
      .toLowerCase()
      .replace(/[^a-z0-9]/g, '-')
      .replace(/^(?![a-z])/, 'node-');
    let name = stem;
    for (let count = 2; taken.has(name); count++) name = `${stem}-n${count}`;
    taken.add(name);
    return name;
  };
}

/** Gives the members corosync's ids, in place. Clusters on Heartbeat or CMAN had UUIDs or names for ids. */
export function renumber(cib: Element, members: readonly Node[], ids: ReadonlyMap<string, number>): void {
  const renamed = Object.fromEntries(members.map(({ id, name }) => [id, { id: String(ids.get(name)), uname: name }]));
  const dc = entryOf(renamed, cib.attributes['dc-uuid'] ?? '');
  if (dc) cib.attributes['dc-uuid'] = dc.id;
  const names = new Map(members.map(({ id, name }) => [name.toLowerCase(), id]));
  const nodes = descendant(cib, 'configuration', 'nodes');
  const known = new Set(nodes?.children.map(({ attributes }) => attributes.id));
  for (const section of [nodes, childNamed(cib, 'status')]) {
    if (!section) continue;
    section.children = section.children.filter((entry) => {
      const { id = '', uname = '' } = entry.attributes;
      const namesake = names.get(uname.toLowerCase());
      const member = entryOf(renamed, known.has(id) ? id : (namesake ?? ''));
      if (!member) return namesake === undefined;
      Object.assign(entry.attributes, member);
      for (const { name, attributes } of walk(entry))
        if (name === 'lrm' || name === 'transient_attributes') attributes.id = member.id;
      return true;
    });
  }
}
