/** The pcs commands that turn one cluster configuration into another, without creating a resource. */

import { clustersOf } from '../../analysis/facts/clusters';
import { quoteIfNeeded } from '../../shell/bash/quote';
import { distance } from '../../text/nearest';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { byId, descendant, walk } from '../../xml/walk';

/** A node of a cluster, with its configuration in the two worlds. */
export interface Configurations {
  readonly machine: string;
  readonly present: Element;
  readonly wanted: Element;
}

/** `preferred` is the node to type on, if it is online in that cluster. */
export function configurationsOf(present: World, wanted: World, preferred?: string): Configurations[] {
  return clustersOf(present).flatMap(({ machine, cib, nodes: members }) => {
    const { name } = members.find((node) => node.online && node.machine.name === preferred)?.machine ?? machine;
    const other = clustersOf(wanted).find(({ nodes }) => nodes.some((node) => node.machine.name === machine.name));
    const [own, others] = [cib, other?.cib].map((root) => root && descendant(root, 'configuration'));
    return own && others ? { machine: name, present: own, wanted: others } : [];
  });
}

const idOf = ({ attributes }: Element) => attributes.id ?? '';
const within = (configuration: Element, section: string) => descendant(configuration, section)?.children ?? [];
const named = (root: Element, ...names: string[]) => [...walk(root)].filter(({ name }) => names.includes(name));
const pcsFor = ({ attributes }: Element) => (attributes.class === 'stonith' ? 'pcs stonith' : 'pcs resource');

/** What an element says, without the ids that pcs has made up. */
const meaningOf = ({ name, attributes: { id: _id, ...attributes }, children }: Element): string =>
  JSON.stringify([name, Object.entries(attributes).sort(), children.map(meaningOf)]);

const agentOf = ({ attributes }: Element) => [attributes.class, attributes.provider, attributes.type].join(':');

/** The elements of a section that only the first configuration has. */
const surplus = (one: Element, other: Element, section: string) =>
  within(one, section).filter((own) => !within(other, section).some((each) => meaningOf(each) === meaningOf(own)));

/** Removes the constraints and resources that the wanted configuration lacks. */
export function removals({ present, wanted }: Configurations): string[] {
  const isUnwanted = (primitive: Element) => {
    const other = byId(wanted, idOf(primitive));
    return !other || agentOf(other) !== agentOf(primitive);
  };
  return [
    ...surplus(present, wanted, 'constraints').map((constraint) => `pcs constraint delete ${idOf(constraint)}`),
    ...named(present, 'primitive')
      .filter(isUnwanted)
      .map((primitive) => `${pcsFor(primitive)} delete ${idOf(primitive)}`),
  ];
}

/** Makes the fencing levels the wanted ones. */
export function levelUpdates({ present, wanted }: Configurations): string[] {
  const levels = within(present, 'fencing-topology');
  const wrong = surplus(present, wanted, 'fencing-topology');
  const deletions = wrong.map(({ attributes: { index, target } }) => {
    const isWrongEverywhere = levels.every((level) => level.attributes.index !== index || wrong.includes(level));
    return `pcs stonith level delete ${index}${isWrongEverywhere ? '' : ` target ${target}`}`;
  });
  const additions = surplus(wanted, present, 'fencing-topology').map(
    ({ attributes: { index, target, devices = '' } }) =>
      `pcs stonith level add ${index} ${target} ${devices.replaceAll(',', ' ')}`,
  );
  return [...new Set(deletions), ...additions];
}

function pairsOf(parent: Element | undefined, set: string): Map<string, string> {
  const pairs = parent?.children.filter(({ name }) => name === set).flatMap(({ children }) => children) ?? [];
  return new Map(pairs.flatMap(({ attributes: { name, value = '' } }) => (name === undefined ? [] : [[name, value]])));
}

/** An empty value removes a setting. */
function assignments(own: Element | undefined, other: Element | undefined, set: string): string[] {
  const [present, wanted] = [pairsOf(own, set), pairsOf(other, set)];
  return [...new Set([...present.keys(), ...wanted.keys()])]
    .filter((name) => present.get(name) !== wanted.get(name))
    .map((name) => quoteIfNeeded(`${name}=${wanted.get(name) ?? ''}`));
}

/** A command for each setting, so that each can be tried without the others. */
const withWords = (command: string, words: readonly string[]) => words.map((word) => `${command} ${word}`);

const SETS = /^pcs (?:(?:resource|stonith) (?:update|meta) \S+|property set|resource defaults update)(?= )/;

/** One command for two that change settings of the same thing. Undefined for any others. */
export function joinedUpdate(one: string, other: string): string | undefined {
  const head = SETS.exec(one)?.[0];
  if (head === undefined || head !== SETS.exec(other)?.[0]) return undefined;
  return / (op|meta|--\S+)( |$)/.test(one.slice(head.length)) ? undefined : one + other.slice(head.length);
}

export function joinUpdates(commands: readonly string[]): string[] {
  const result: string[] = [];
  for (const command of commands) {
    const both = joinedUpdate(result.at(-1) ?? '', command);
    if (both) result.pop();
    result.push(both ?? command);
  }
  return result;
}

function resourceUpdates(own: Element, other: Element): string[] {
  const [pcs, id] = [pcsFor(own), idOf(own)];
  const meta = assignments(own, other, 'meta_attributes');
  const role = meta.find((pair) => pair.startsWith('target-role='));
  const known = within(own, 'operations').map(meaningOf);
  const operations = within(other, 'operations')
    .filter((operation) => !known.includes(meaningOf(operation)))
    .map(
      ({ attributes: { id: _id, name, ...rest } }) =>
        `op ${name} ${Object.entries(rest)
          .map((pair) => pair.join('='))
          .join(' ')}`,
    );
  return [
    ...withWords(`${pcs} update ${id}`, [...assignments(own, other, 'instance_attributes'), ...operations]),
    ...withWords(
      `${pcs} meta ${id}`,
      meta.filter((pair) => pair !== role),
    ),
    ...(role ? [`${pcs} ${role.endsWith('=Stopped') ? 'disable' : 'enable'} ${id}`] : []),
  ];
}

/** Puts the members that are out of place behind their predecessors, or the first before the others. */
function groupUpdates(group: Element, present: Element): string[] {
  const membersOf = (each?: Element) => each?.children.filter(({ name }) => name === 'primitive').map(idOf) ?? [];
  const wanted = membersOf(group).filter((id) => byId(present, id));
  const members = membersOf(byId(present, idOf(group)));
  return wanted.flatMap((id, at) => {
    const displaced = members[at];
    if (displaced === id) return [];
    if (members.includes(id)) members.splice(members.indexOf(id), 1);
    members.splice(at, 0, id);
    return `pcs resource group add ${idOf(group)} ${id}${displaced === undefined ? '' : ` --before ${displaced}`}`;
  });
}

/** Pacemaker sets these itself. */
const OWN_PROPERTIES = /^(last-lrm-refresh|dc-version|have-watchdog|cluster-(infrastructure|name))=/;

/** Updates the properties, defaults, resources and groups that both configurations have. */
export function updates({ present, wanted }: Configurations): string[] {
  const ofSection = (section: string, set: string) =>
    assignments(descendant(present, section), descendant(wanted, section), set);
  const properties = ofSection('crm_config', 'cluster_property_set')
    .filter((pair) => !OWN_PROPERTIES.test(pair))
    // The empty value restores the default, but reads as if it switched fencing off.
    .map((pair) => (pair === 'stonith-enabled=' ? `${pair}true` : pair));
  const standby = named(present, 'node').flatMap((node) => {
    const changed = assignments(
      node,
      named(wanted, 'node').find((other) => idOf(other) === idOf(node)),
      'instance_attributes',
    );
    return changed
      .flatMap((pair) => /^(standby|maintenance)=$/.exec(pair)?.slice(1) ?? [])
      .map((mode) => `pcs node un${mode} ${node.attributes.uname}`);
  });
  return [
    ...named(wanted, 'group').flatMap((group) => groupUpdates(group, present)),
    ...named(present, 'primitive', 'group', 'clone', 'master').flatMap((own) => {
      const other = byId(wanted, idOf(own));
      return other ? resourceUpdates(own, other) : [];
    }),
    ...withWords('pcs resource defaults update', ofSection('rsc_defaults', 'meta_attributes')),
    ...withWords('pcs property set', properties),
    ...standby,
  ];
}

export const hasFailures = (world: World, machine: string): boolean =>
  clustersOf(world).some(
    (cluster) =>
      cluster.nodes.some((node) => node.machine.name === machine) &&
      named(cluster.cib, 'nvpair').some(({ attributes }) => attributes.name?.startsWith('fail-count-')),
  );

/** Parameters that have another value in a wanted resource of the same agent, whatever its id. Likely typos come first. */
export function parameterUpdates({ present, wanted }: Configurations): string[] {
  const changes = named(present, 'primitive').flatMap((own) => {
    const alike = named(wanted, 'primitive').filter((other) => agentOf(other) === agentOf(own));
    const same = alike.filter((other) => idOf(other) === idOf(own));
    const values = pairsOf(own, 'instance_attributes');

    return (same.length > 0 ? same : alike.toReversed())
      .flatMap((other) => [...pairsOf(other, 'instance_attributes')])
      .filter(([name, value]) => values.get(name) !== value)
      .map(([name, value]) => ({
        command: `${pcsFor(own)} update ${idOf(own)} ${quoteIfNeeded(`${name}=${value}`)}`,
        difference: distance(values.get(name) ?? '', value) / Math.max(value.length, 1),
      }));
  });
  return [...new Set(changes.sort((one, other) => one.difference - other.difference).map(({ command }) => command))];
}
