import { recover } from '../../kernel/expected-errors';
import { listGroups } from '../../machine/accounts';
import type { Machine } from '../../world/machine';
import type { Element } from '../../world/xml';
import { elementAt, type TreePath } from '../../xml/tree';
import { descendant } from '../../xml/walk';
import { selectPaths, XPathError } from '../../xml/xpath';
import { sameAttributes } from './first-change';

type Kind = 'read' | 'write' | 'deny';

interface Permission {
  readonly kind: Kind;
  readonly xpath: string;
}

/** Users who are exempt from ACLs. */
const PRIVILEGED: readonly string[] = ['', 'root', 'hacluster'];

/** A user's ACL permissions. Null means that none are configured, so the user may do nothing. */
export type Rights = readonly Permission[] | null;

/** The groups whose ACLs apply to a user: those that list it as a member. Its primary group alone doesn't count. */
export const aclGroupsOf = (machine: Machine | undefined, user: string): string[] =>
  machine && !PRIVILEGED.includes(user)
    ? listGroups(machine).flatMap(({ name, members }) => (members.includes(user) ? name : []))
    : [];

/** The permissions of a user and the user's groups, or `all` if ACLs are disabled or the user is exempt. */
export function rightsOf(
  cib: Element,
  user: string,
  groups: readonly string[] = [],
  readsOldSyntax = true,
): Rights | 'all' {
  if (PRIVILEGED.includes(user) || !aclsEnabled(cib)) return 'all';
  const acls = descendant(cib, 'configuration', 'acls');
  if (!acls || (!readsOldSyntax && cib.attributes['validate-with']?.startsWith('pacemaker-1.'))) return null;
  const targets = acls.children.filter(({ name, attributes }) => {
    const subject = attributes.name ?? attributes.id ?? '';
    return name === 'acl_group' ? groups.includes(subject) : name !== 'acl_role' && subject === user;
  });
  const found: Permission[] = [];
  for (const child of targets.flatMap(({ children }) => children)) {
    if (child.name !== 'role' && child.name !== 'role_ref') found.push(...permissionOf(child));
    const role = acls.children.find(
      ({ name, attributes }) => name === 'acl_role' && attributes.id === child.attributes.id,
    );
    if (child.name === 'role' || child.name === 'role_ref')
      for (const entry of role?.children ?? []) found.push(...permissionOf(entry));
  }
  return found.length === 0 ? null : found;
}

function aclsEnabled(cib: Element): boolean {
  for (const set of descendant(cib, 'configuration', 'crm_config')?.children ?? [])
    for (const { attributes } of set.children)
      if (attributes.name === 'enable-acl') return /^(true|on|yes|y|1)$/i.test(attributes.value ?? '');
  return false;
}

/** Reads an `<acl_permission>`, or the `<read>`, `<write>` or `<deny>` element of schemas before 2.0. */
function permissionOf(entry: Element): Permission[] {
  const { attributes } = entry;
  const kind = entry.name === 'acl_permission' ? attributes.kind : entry.name;
  if (kind !== 'read' && kind !== 'write' && kind !== 'deny') return [];
  if (attributes.xpath !== undefined) return [{ kind, xpath: attributes.xpath }];
  const tag = attributes['object-type'] ?? attributes.tag ?? '*';
  const reference = attributes.reference ?? attributes.ref;
  const tests = [
    reference === undefined ? '' : `[@id='${reference}']`,
    attributes.attribute === undefined ? '' : `[@${attributes.attribute}]`,
  ];
  return [{ kind, xpath: `//${tag}${tests.join('')}` }];
}

/** Maps each element to the permissions that match it directly, without inheritance. */
function permissionsByElement(cib: Element, rights: readonly Permission[]): Map<Element, Set<Kind>> {
  const found = new Map<Element, Set<Kind>>();
  for (const { kind, xpath } of rights) {
    for (const path of paths(cib, xpath)) {
      const element = elementAt(cib, path);
      const kinds = found.get(element) ?? new Set();
      kinds.add(kind);
      found.set(element, kinds);
    }
  }
  return found;
}

function paths(cib: Element, xpath: string): TreePath[] {
  return recover(XPathError, [], () => selectPaths(cib, xpath));
}

/** Whether an element may be read or written. An element without a deciding permission inherits its parent's access. */
function isAllowed(kinds: ReadonlySet<Kind> | undefined, above: boolean, mode: 'read' | 'write'): boolean {
  if (kinds?.has('deny')) return false;
  if (kinds?.has('write') || (mode === 'read' && kinds?.has('read'))) return true;
  return above;
}

/** A user's access to a CIB element. */
export type Access = 'writable' | 'readable' | 'denied';

/** The user's access to each element; null if ACLs are disabled or the user is exempt. */
export function accessOf(cib: Element, user: string, groups: readonly string[]): Map<Element, Access> | null {
  const rights = rightsOf(cib, user, groups);
  if (rights === 'all') return null;
  const marked = permissionsByElement(cib, rights ?? []);
  const found = new Map<Element, Access>();
  const visit = (element: Element, mayRead: boolean, mayWrite: boolean): void => {
    const kinds = marked.get(element);
    const writable = isAllowed(kinds, mayWrite, 'write');
    const readable = isAllowed(kinds, mayRead, 'read');
    found.set(element, writable ? 'writable' : readable ? 'readable' : 'denied');
    for (const child of element.children) visit(child, readable, writable);
  };
  visit(cib, false, false);
  return found;
}

/**
 * Filters the CIB down to the elements that the user may read. An unreadable ancestor of a readable element keeps only
 * its tag and id. Returns null if nothing is readable.
 */
export function readablePart(cib: Element, rights: Rights | 'all'): Element | null {
  if (rights === 'all') return cib;
  if (rights === null) return null;
  const marked = permissionsByElement(cib, rights);
  const filter = (element: Element, above: boolean): Element | null => {
    const readable = isAllowed(marked.get(element), above, 'read');
    const children = element.children.flatMap((child) => filter(child, readable) ?? []);
    if (readable) return { ...element, children };
    if (children.length === 0) return null;
    const { id } = element.attributes;
    return { name: element.name, attributes: id === undefined ? {} : { id }, children };
  };
  return filter(cib, false);
}

/**
 * Whether ACLs allow this change. Deletions and attribute changes need write permission in the old tree, and new
 * elements need it in the new tree. Any user with ACLs may create an element whose only attribute is an id, except among the ACLs.
 */
export function mayChange(before: Element, after: Element, rights: Rights | 'all'): boolean {
  if (rights === 'all') return true;
  if (rights === null) return false;
  const [old, made] = [permissionsByElement(before, rights), permissionsByElement(after, rights)];
  const compare = (first: Element, second: Element, aboveOld: boolean, aboveNew: boolean): boolean => {
    if (first === second) return true;
    const writableOld = isAllowed(old.get(first), aboveOld, 'write');
    const writableNew = isAllowed(made.get(second), aboveNew, 'write');
    if (!writableOld && !sameAttributes(first, second)) return false;
    const rest = [...first.children];
    for (const child of second.children) {
      const at = rest.findIndex((each) => each.name === child.name && each.attributes.id === child.attributes.id);
      const [present] = at < 0 ? [] : rest.splice(at, 1);
      const fine = present
        ? compare(present, child, writableOld, writableNew)
        : mayCreate(child, writableNew, (each, above) => isAllowed(made.get(each), above, 'write'));
      if (!fine) return false;
    }
    return rest.every((gone) => isAllowed(old.get(gone), writableOld, 'write'));
  };
  return compare(before, after, false, false);
}

const ACL_ELEMENTS = ['acl_role', 'acl_target', 'acl_group', 'role'];

function mayCreate(element: Element, above: boolean, writable: (each: Element, above: boolean) => boolean): boolean {
  const mine = writable(element, above);
  const scaffolding =
    !ACL_ELEMENTS.includes(element.name) && Object.keys(element.attributes).every((name) => name === 'id');
  if (!mine && !scaffolding) return false;
  return element.children.every((child) => mayCreate(child, mine, writable));
}
