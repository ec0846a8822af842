/**
 * CIB patches in format 2, as written by `crm_diff` and applied by `cibadmin --patch`. A patch lists changes by path,
 * deletions first. Positions refer to the new tree.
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

/** The path step that denotes an XML comment. */
const COMMENT_STEP = 'comment';

export interface PatchOptions {
  /** Omits the CIB versions from the patch. */
  withoutVersions?: boolean;
  /** A digest to include in the patch, so that the result of applying it can be verified. */
  digest?: string;
}

/** Creates the patch that turns `before` into `after`; null if they are equal. */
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
  const [old, made] = commonChildren(before, after);
  let removed = 0;
  for (const [index, child] of before.children.entries()) {
    if (old.includes(child)) continue;
    // An XML comment has no id, so the patch identifies it by its position after the earlier deletions.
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
    // An element's `move` change is listed after its own `modify` change.
    const at = own[0]?.attributes.operation === 'modify' && own[0].attributes.path === below ? 1 : 0;
    if (moved.has(child))
      own.splice(at, 0, element('change', { operation: 'move', path: below, position: String(position) }));
    changes.push(...own);
  });
}

/** The children common to both trees, in each tree's order. An XML comment that moved counts as deleted and created. */
function commonChildren(before: Element, after: Element): [old: Element[], made: Element[]] {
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
 * Finds the children that changed position among their common siblings. Each moved child is excluded from later
 * comparisons, so that the siblings it passed are not reported as moved too.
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

/** Applies a patch to a CIB. Throws CibError `diff` if the patch does not fit the tree. */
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
    tree = placeChild(tree, change, position(change), waiting);
  return tree;
}

/** Resolves the path of a change. Throws CibError `diff` if no element matches. */
function resolvePath(tree: Element, change: Element): TreePath {
  const [path] = selectPaths(tree, change.attributes.path ?? '');
  if (!path) throw new CibError('diff');
  return path;
}

function applyChange(tree: Element, change: Element): Element {
  const { operation, path: named = '', position } = change.attributes;
  if (operation === 'delete' && named.endsWith(`/${COMMENT_STEP}`)) {
    const [parent] = selectPaths(tree, named.slice(0, named.lastIndexOf('/')));
    // The XML comment may already have been stripped from a live CIB.
    const isThere = parent && elementAt(tree, parent).children[Number(position)]?.name === COMMENT;
    return isThere ? replaceAt(tree, [...parent, Number(position)], null) : tree;
  }
  const path = resolvePath(tree, change);
  if (operation === 'delete') return replaceAt(tree, path, null);
  const attributes = childNamed(change, 'change-result')?.children[0]?.attributes;
  if (!attributes) throw new CibError('diff');
  return updateAt(tree, path, (present) => ({ ...present, attributes: { ...attributes } }));
}

function placeChild(tree: Element, change: Element, position: number, waiting: Set<string>): Element {
  const name = change.attributes.path ?? '';
  const path = resolvePath(tree, change);
  if (change.attributes.operation === 'create') {
    const [made] = change.children;
    return made ? updateAt(tree, path, (parent) => withInsertedChild(parent, made, position, name, waiting)) : tree;
  }
  const moved = elementAt(tree, path);
  waiting.delete(name);
  const holder = name.slice(0, name.lastIndexOf('/'));
  return updateAt(replaceAt(tree, path, null), path.slice(0, -1), (parent) =>
    withInsertedChild(parent, moved, position, holder, waiting),
  );
}

/** Inserts a child at a position, not counting siblings that the patch has yet to move. */
function withInsertedChild(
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

/** Throws CibError `old` or `diff` unless the patch starts from this CIB's version and leads to a newer one. */
export function checkPatchVersion(cib: Element, patch: Element): void {
  const versions = childNamed(patch, 'version');
  const source = versions && childNamed(versions, 'source');
  const target = versions && childNamed(versions, 'target');
  if (!source || !target) return;
  const order = compareVersions(cibVersion(cib), cibVersion(source));
  if (order < 0) throw new CibError('diff');
  if (order > 0 || compareVersions(cibVersion(target), cibVersion(source)) <= 0) throw new CibError('old');
}
