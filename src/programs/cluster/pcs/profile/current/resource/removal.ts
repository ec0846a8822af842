/** What else goes, and what loses a reference, when resources are deleted. */
import { entryOf } from '../../../../../../kernel/records';
import type { Element } from '../../../../../../world/xml';
import { childNamed, walk } from '../../../../../../xml/walk';
import { plural } from '../../../../../kit/text';
import { removeElement } from '../../../cib/nvset';
import { constraintsOn } from '../../../constraint/references';
import { compareText, quoteList } from '../../../reports';
import { idOf, innerResources } from '../../../resource/find';
import { devicesOf } from '../../../stonith/topology';

export interface Removal {
  readonly requested: readonly Element[];
  /** The requested resources and all that can't exist without them. */
  readonly removed: ReadonlySet<Element>;
  /** Elements that stay, each with one that it must no longer contain or refer to. */
  readonly references: readonly { readonly holder: Element; readonly member: Element }[];
}

const KINDS: Readonly<Record<string, string>> = {
  acl_permission: 'Acl permission',
  acl_role: 'Acl role',
  bundle: 'Bundle',
  clone: 'Clone',
  'fencing-level': 'Fencing level',
  group: 'Group',
  master: 'Clone',
  primitive: 'Resource',
  resource_set: 'Resource set',
  rsc_colocation: 'Colocation constraint',
  rsc_location: 'Location constraint',
  rsc_order: 'Order constraint',
  rsc_ticket: 'Ticket constraint',
  tag: 'Tag',
};

const kindOf = (element: Element) => entryOf(KINDS, element.name) ?? element.name;

/** The ids that an element contains or lists. */
function memberIds(element: Element): string[] {
  if (element.name === 'fencing-level') return devicesOf(element);
  if (element.name === 'tag' || element.name === 'resource_set') return element.children.map(idOf);
  return element.children.filter((child) => Object.hasOwn(KINDS, child.name)).map(idOf);
}

/** Bundles and ACL roles are valid without members. Other containers go with their last one. */
const mayBeEmpty = ({ name }: Element) => name === 'bundle' || name === 'acl_role';

export function planRemoval(cib: Element, requested: readonly Element[]): Removal {
  const all = [...walk(childNamed(cib, 'configuration') ?? cib)].filter(({ name }) => Object.hasOwn(KINDS, name));
  const removed = new Set(requested);
  const ids = new Set<string>();
  // A set visits the elements that are added while it is iterated.
  for (const element of removed) {
    const id = idOf(element);
    ids.add(id);
    const emptied = all.filter((holder) => {
      const members = memberIds(holder);
      return !mayBeEmpty(holder) && members.includes(id) && members.every((member) => ids.has(member));
    });
    const permissions = all.filter(({ name, attributes }) => name === 'acl_permission' && attributes.reference === id);
    const inner = innerResources(element);
    for (const dependant of [...inner, ...constraintsOn(cib, id), ...permissions, ...emptied]) removed.add(dependant);
  }
  const staying = all.filter((holder) => !removed.has(holder));
  const references = [...removed].flatMap((member) =>
    staying.filter((holder) => memberIds(holder).includes(idOf(member))).map((holder) => ({ holder, member })),
  );
  return { requested, removed, references };
}

export function applyRemoval(cib: Element, { removed, references }: Removal): void {
  for (const element of removed) removeElement(cib, element);
  for (const { holder, member } of references) {
    const id = idOf(member);
    if (holder.name !== 'fencing-level') holder.children = holder.children.filter((child) => idOf(child) !== id);
    else
      holder.attributes.devices = devicesOf(holder)
        .filter((device) => device !== id)
        .join(',');
  }
}

/** A line for each kind, such as `Resources: 'a', 'b'`. */
function kindLines(elements: readonly Element[], indent: string): string[] {
  return [...new Set(elements.map(kindOf))]
    .map((kind) => {
      const ids = elements.filter((element) => kindOf(element) === kind).map(idOf);
      return `${indent}${plural(ids, kind)}: ${quoteList(ids)}`;
    })
    .sort(compareText);
}

/** What pcs prints before it removes anything. */
export function removalLines({ requested, removed, references }: Removal): string[] {
  const lines: string[] = [];
  const dependants = [...removed].filter((element) => !requested.includes(element));
  if (dependants.length > 0) {
    lines.push(`Removing dependant ${plural(dependants, 'element')}:`, ...kindLines(dependants, '  '));
  }
  if (references.length > 0) lines.push('Removing references:');
  const members = [...new Set(references.map(({ member }) => member))];
  for (const member of members.sort((first, second) => compareText(idOf(first), idOf(second)))) {
    const holders = references.filter((each) => each.member === member).map(({ holder }) => holder);
    lines.push(`  ${kindOf(member)} '${idOf(member)}' from:`, ...kindLines(holders, '    '));
  }
  return lines;
}
