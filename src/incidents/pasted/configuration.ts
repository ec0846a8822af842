/** The one configuration that the pasted outputs describe together. */

import type { Element } from '../../world/xml';
import { element } from '../../xml/new';
import { descendant, walk } from '../../xml/walk';
import { assemble } from './assemble';
import { readCrmsh } from './crmsh';
import { type Definition, type Draft, PARTS, type Part } from './draft';
import type { Line } from './lines';
import { readPcsConfig } from './pcs';
import type { Output } from './split';
import type { StatusText } from './status';

export interface PastedConfiguration {
  /** Null if the text defines no resource. */
  readonly cib: Element | null;
  /** The parts that the text doesn't show. `utilization` counts only where it decides the placement. */
  readonly lacking: readonly (Part | 'utilization')[];
  /** Newer releases of pcs print none, so a node may be in standby without the text showing it. */
  readonly lacksNodeAttributes: boolean;
  /** The node attributes that constraints test, except Pacemaker's own. */
  readonly testedAttributes: readonly string[];
  /** Lines of the configuration that are left out. */
  readonly lost: readonly Line[];
  /** Where a definition breaks off. */
  readonly cut: readonly Line[];
  /** Other lines that were not used. */
  readonly stray: readonly Line[];
}

const isWhole = ({ shown }: Draft) => shown.has('resources') && shown.has('constraints');

/** `status` supplies what configuration text may not have: the nodes, their modes, and the order of the resources. */
export function readConfiguration(outputs: readonly Output[], status?: StatusText): PastedConfiguration {
  const all = outputs.map(({ kind, lines }) => (kind === 'pcs' ? readPcsConfig(lines) : readCrmsh(lines)));
  // A whole configuration replaces an earlier one, from which something may have been deleted.
  const first = all.filter(isWhole).length > 1 ? all.findLastIndex(isWhole) : 0;
  const drafts = all.slice(first);
  const definitions = drafts.flatMap((draft) => draft.definitions);
  definitions.push(...nodesFromStatus(definitions, status));
  const { cib, lost } = assemble(inListedOrder(definitions, status));
  const partsIn = (section: string) => [...walk(descendant(cib, 'configuration', section) as Element)].slice(1);
  const option = (name: string) =>
    partsIn('crm_config').find(({ attributes }) => attributes.name === name)?.attributes.value;
  const found: Record<Part, boolean> = {
    nodes: partsIn('nodes').length > 0,
    resources: partsIn('resources').some(
      ({ name, attributes }) => name === 'primitive' && attributes.class !== 'stonith',
    ),
    fencing:
      option('stonith-enabled') === 'false' ||
      partsIn('resources').some(({ attributes }) => attributes.class === 'stonith'),
    constraints: partsIn('constraints').length > 0,
    properties: partsIn('crm_config').length > 0,
  };
  const lacksCapacities =
    (option('placement-strategy') ?? 'default') !== 'default' &&
    partsIn('resources').some(({ name }) => name === 'utilization') &&
    !partsIn('nodes').some(({ name }) => name === 'utilization');
  const tested = partsIn('constraints').flatMap(
    ({ attributes }) => attributes.attribute ?? attributes['node-attribute'] ?? [],
  );
  const isUsable = partsIn('resources').length > 0 || drafts.some(isWhole);
  const unused = (isUsable ? outputs.slice(0, first) : outputs).flatMap(({ lines }) =>
    lines.filter(({ text }) => text),
  );
  return {
    cib: isUsable ? cib : null,
    lacking: [
      ...PARTS.filter((part) => !found[part] && !drafts.some(({ shown }) => shown.has(part))),
      ...(lacksCapacities ? (['utilization'] as const) : []),
    ],
    lacksNodeAttributes: outputs.every(
      ({ kind, lines }) => kind === 'pcs' && !lines.some(({ text }) => text === 'Node Attributes:'),
    ),
    testedAttributes: [...new Set(tested)].filter((name) => !name.startsWith('#')),
    lost: [...drafts.flatMap((draft) => draft.lost), ...lost],
    cut: drafts.flatMap((draft) => draft.cut),
    stray: [...unused, ...drafts.flatMap((draft) => draft.stray)],
  };
}

function nodesFromStatus(definitions: readonly Definition[], status: StatusText | undefined): Definition[] {
  const defined = new Map(
    definitions.flatMap(({ section, element: node }) => (section === 'nodes' ? [[node.attributes.uname, node]] : [])),
  );
  return (status?.nodes ?? []).flatMap(({ name, mode, line, isRemote }) => {
    const node = defined.get(name);
    if (node ? [...walk(node)].some(({ attributes }) => attributes.name === mode) : isRemote || defined.size > 0)
      return [];
    const sets = mode ? [element('instance_attributes', {}, [element('nvpair', { name: mode, value: 'on' })])] : [];
    return { section: 'nodes', element: element('node', { uname: name }, sets), line };
  });
}

/**
 * Both tools sort resources by kind. Their order in the CIB, which a status keeps, breaks ties in the placement.
 * Without a status, fence devices come first, since they are usually configured first.
 */
function inListedOrder(definitions: readonly Definition[], status: StatusText | undefined): Definition[] {
  const ranks = new Map(status?.instances.map(({ top }, at) => [top, at]));
  const rankOf = ({ section, element: { attributes } }: Definition) =>
    section === 'resources' ? (ranks.get(attributes.id ?? '') ?? (attributes.class === 'stonith' ? -2 : -1)) : -1;
  return definitions.toSorted((a, b) => rankOf(a) - rankOf(b));
}
