/**
 * Differences between two CIBs as `crm_diff` writes them and `cibadmin --patch` takes them: format 2, a list of changes
 * with paths; what is deleted comes first, positions are those in the new tree.
 */

import { entryOf } from '../../kernel/records';
import type { Element } from '../../world/xml';
import { element } from '../../xml/new';
import { COMMENT } from '../../xml/parse';
import { elementAt, replaceAt, sameTree, type TreePath, updateAt } from '../../xml/tree';
import { childNamed } from '../../xml/walk';
import { selectPaths } from '../../xml/xpath';
import { CibError } from './errors';
import { cibVersion, compareVersions } from './version';

const VERSION = ['admin_epoch', 'epoch', 'num_updates'] as const;

/** How a path names a comment. */
const COMMENT_STEP = 'comment';

export interface PatchOptions {
  /** Leaves the CIBs' versions out. */
  withoutVersions?: boolean;
  /** Goes into the patch, for whoever applies it to check the result. */
  digest?: string;
}

/** What leads from one tree to the other; null where they are equal. */
export function createPatch(before: Element, after: Element, options: PatchOptions = {}): Element | null {
  const bare = (cib: Element): Element => {
    if (!options.withoutVersions) return cib;
    const attributes = { ...cib.attributes };
    for (const name of VERSION) delete attributes[name];
    return { ...cib, attributes };
  };
  const [old, made] = [bare(before), bare(after)];
  if (sameTree(old, made)) return null;
  const deletions: Element[] = [];
  const changes: Element[] = [];
  compare(old, made, `/${made.name}`, deletions, changes);
  const version = element('version', {}, [element('source', versionOf(before)), element('target', versionOf(after))]);
  const digest: Record<string, string> = options.digest === undefined ? {} : { digest: options.digest };
  return element('diff', { format: '2', ...digest }, [
    ...(options.withoutVersions ? [] : [version]),
    ...deletions,
    ...changes,
  ]);
}

function versionOf(cib: Element): Record<string, string> {
  return Object.fromEntries(VERSION.map((name) => [name, cib.attributes[name] ?? '0']));
}

function step(child: Element): string {
  const { id } = child.attributes;
  return id === undefined ? child.name : `${child.name}[@id='${id}']`;
}

const isSame = (first: Element, second: Element): boolean =>
  first.name === second.name &&
  (first.name === COMMENT ? first.text === second.text : first.attributes.id === second.attributes.id);

function compare(before: Element, after: Element, path: string, deletions: Element[], changes: Element[]): void {
  const [old, made] = stayingChildren(before, after);
  let removed = 0;
  for (const [index, child] of before.children.entries()) {
    if (old.includes(child)) continue;
    // A comment has no id, so it is found by its position, once those before it are gone.
    const place: Record<string, string> =
      child.name === COMMENT
        ? { path: `${path}/${COMMENT_STEP}`, position: String(index - removed) }
        : { path: `${path}/${step(child)}` };
    deletions.push(element('change', { operation: 'delete', ...place }));
    removed++;
  }
  const list = attributeChanges(before, after);
  if (list.length > 0) {
    const result = element('change-result', {}, [element(after.name, after.attributes)]);
    changes.push(element('change', { operation: 'modify', path }, [element('change-list', {}, list), result]));
  }
  const moved = movedChildren([...old], [...made]);
  after.children.forEach((child, position) => {
    const present = made.includes(child) ? old.find((each) => isSame(each, child)) : undefined;
    if (!present) {
      changes.push(element('change', { operation: 'create', path, position: String(position) }, [child]));
      return;
    }
    const below = `${path}/${step(child)}`;
    const own: Element[] = [];
    compare(present, child, below, deletions, own);
    // A move stands behind the change of the element itself.
    const at = own[0]?.attributes.operation === 'modify' && own[0].attributes.path === below ? 1 : 0;
    if (moved.has(child))
      own.splice(at, 0, element('change', { operation: 'move', path: below, position: String(position) }));
    changes.push(...own);
  });
}

/** The children that both trees have, in the order of each. A comment that has moved counts as deleted and created. */
function stayingChildren(before: Element, after: Element): [old: Element[], made: Element[]] {
  const shared = (own: Element, other: Element) =>
    own.children.filter((child) => other.children.some((each) => isSame(each, child)));
  const elementsBefore = (children: readonly Element[], at: number) =>
    children.slice(0, at).filter(({ name }) => name !== COMMENT).length;
  const unmoved = (own: Element[], other: Element[]) =>
    own.filter(
      (child, at) =>
        child.name !== COMMENT ||
        other.some((each, place) => isSame(each, child) && elementsBefore(other, place) === elementsBefore(own, at)),
    );
  const [old, made] = [shared(before, after), shared(after, before)];
  return [unmoved(old, made), unmoved(made, old)];
}

/**
 * Children whose place among those that stay is another. One that comes forward no longer counts among the old ones,
 * one that goes back no longer among the new ones, so that what it passed doesn't seem to have moved.
 */
function movedChildren(old: Element[], made: Element[]): ReadonlySet<Element> {
  const moved = new Set<Element>();
  for (const child of [...made]) {
    const from = old.findIndex((each) => isSame(each, child));
    const to = made.indexOf(child);
    if (from === to || child.name === COMMENT) continue;
    moved.add(child);
    if (from > to) old.splice(from, 1);
    else made.splice(to, 1);
  }
  return moved;
}

function attributeChanges(before: Element, after: Element): Element[] {
  const list: Element[] = [];
  const old = Object.keys(before.attributes);
  // An attribute whose position has changed is set again.
  for (const [at, [name, value]] of Object.entries(after.attributes).entries())
    if (entryOf(before.attributes, name) !== value || old[at] !== name)
      list.push(element('change-attr', { name, operation: 'set', value }));
  for (const name of Object.keys(before.attributes))
    if (!Object.hasOwn(after.attributes, name)) list.push(element('change-attr', { name, operation: 'unset' }));
  return list;
}

/** The tree with a patch applied. Throws CibError `diff` where the patch is for another tree. */
export function applyPatch(cib: Element, patch: Element): Element {
  const changes = patch.children.filter((child) => child.name === 'change');
  const placing = (change: Element) => ['create', 'move'].includes(change.attributes.operation ?? '');
  const position = (change: Element) => Number.parseInt(change.attributes.position ?? '0', 10) || 0;
  let tree = cib;
  for (const change of changes) if (!placing(change)) tree = applyChange(tree, change);
  const waiting = new Set(
    changes.flatMap(({ attributes }) => (attributes.operation === 'move' ? (attributes.path ?? '') : [])),
  );
  for (const change of changes.filter(placing).sort((first, second) => position(first) - position(second)))
    tree = place(tree, change, position(change), waiting);
  return tree;
}

/** The place that a path names. */
function find(tree: Element, change: Element): TreePath {
  const [path] = selectPaths(tree, change.attributes.path ?? '');
  if (!path) throw new CibError('diff');
  return path;
}

function applyChange(tree: Element, change: Element): Element {
  const { operation, path: named = '', position } = change.attributes;
  if (operation === 'delete' && named.endsWith(`/${COMMENT_STEP}`)) {
    const [parent] = selectPaths(tree, named.slice(0, named.lastIndexOf('/')));
    // A live CIB may have lost its comments already.
    const isThere = parent && elementAt(tree, parent).children[Number(position)]?.name === COMMENT;
    return isThere ? replaceAt(tree, [...parent, Number(position)], null) : tree;
  }
  const path = find(tree, change);
  if (operation === 'delete') return replaceAt(tree, path, null);
  const attributes = childNamed(change, 'change-result')?.children[0]?.attributes;
  if (!attributes) throw new CibError('diff');
  return updateAt(tree, path, (present) => ({ ...present, attributes: { ...attributes } }));
}

function place(tree: Element, change: Element, position: number, waiting: Set<string>): Element {
  const name = change.attributes.path ?? '';
  const path = find(tree, change);
  if (change.attributes.operation === 'create') {
    const [made] = change.children;
    return made ? updateAt(tree, path, (parent) => inserted(parent, made, position, name, waiting)) : tree;
  }
  const moved = elementAt(tree, path);
  waiting.delete(name);
  const holder = name.slice(0, name.lastIndexOf('/'));
  return updateAt(replaceAt(tree, path, null), path.slice(0, -1), (parent) =>
    inserted(parent, moved, position, holder, waiting),
  );
}

/** Puts a child at a position; those that are still to be moved away don't count. */
function inserted(
  parent: Element,
  child: Element,
  position: number,
  path: string,
  waiting: ReadonlySet<string>,
): Element {
  const children = parent.children.slice();
  let at = 0;
  for (let passed = 0; at < children.length && passed < position; at++)
    if (!waiting.has(`${path}/${step(children[at] as Element)}`)) passed++;
  children.splice(at, 0, child);
  return { ...parent, children };
}

/** Throws CibError where a patch doesn't lead on from this CIB: `old` or `diff`. */
export function checkPatchVersion(cib: Element, patch: Element): void {
  const versions = childNamed(patch, 'version');
  const source = versions && childNamed(versions, 'source');
  const target = versions && childNamed(versions, 'target');
  if (!source || !target) return;
  const order = compareVersions(cibVersion(cib), cibVersion(source));
  if (order < 0) throw new CibError('diff');
  if (order > 0 || compareVersions(cibVersion(target), cibVersion(source)) <= 0) throw new CibError('old');
}
