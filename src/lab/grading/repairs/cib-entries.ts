/** The changed entries of the cluster's configuration, by id: constraints, resources, properties and so on. */
import { clustersOf } from '../../../analysis/facts/clusters';
import { recover } from '../../../kernel/expected-errors';
import { readFileIfThere } from '../../../machine/files';
import { CibError } from '../../../pacemaker/cib/errors';
import { changeLiveCib } from '../../../pacemaker/cib/write';
import type { Sandbox } from '../../../simulation/scripts/sandbox';
import type { World } from '../../../world/world';
import type { Element } from '../../../world/xml';
import { parseXml, XmlError } from '../../../xml/parse';
import { sameTree } from '../../../xml/tree';
import { childNamed } from '../../../xml/walk';

const WRITER = { user: 'root', client: 'cibadmin' };

const keyOf = ({ name, attributes }: Element) => `${name} ${attributes.id ?? ''}`;
const childLike = (parent: Element | undefined, like: Element) =>
  parent?.children.find((child) => keyOf(child) === keyOf(like));

/** Sections, groups and the properties hold the work of several tasks, so each of their children is an entry. */
const isContainer = ({ name, attributes }: Element) =>
  attributes.id === undefined || name === 'cluster_property_set' || name === 'group';

/** A stopped cluster's is read from a node's disk. */
function configurationOf(world: World): Element | undefined {
  const [stored = ''] = Object.values(world.machines).flatMap(
    (machine) => readFileIfThere(machine, '/var/lib/pacemaker/cib/cib.xml') ?? [],
  );
  const cib = clustersOf(world)[0]?.cib ?? recover(XmlError, undefined, () => parseXml(stored));

  return cib && childNamed(cib, 'configuration');
}

/** `present` with those changed entries put back for which `isUndone` says so. It is asked about each. */
function restored(original: Element, present: Element, isUndone: (key: string) => boolean): Element {
  const children = present.children.flatMap((child) => {
    const before = childLike(original, child);
    if (before && sameTree(before, child)) return child;
    if (before && isContainer(child)) return restored(before, child, isUndone);

    return isUndone(keyOf(child)) ? (before ?? []) : child;
  });

  for (const [at, child] of original.children.entries())
    if (!childLike(present, child) && isUndone(keyOf(child))) children.splice(at, 0, child);

  return { ...present, children };
}

/** In reverse order, so that a constraint comes before the resources that it names. */
export function changedEntries(start: World, world: World): string[] {
  const [original, present] = [start, world].map(configurationOf);
  if (!original || !present) return [];

  const keys: string[] = [];
  restored(original, present, (key) => {
    keys.unshift(key);
    return false;
  });
  return keys;
}

/** Changes nothing if the result would be invalid. */
export function restoreEntries(sandbox: Sandbox, start: World, keys: readonly string[]): void {
  const [original, present] = [start, sandbox.world].map(configurationOf);
  const [cluster] = clustersOf(sandbox.world);
  if (!original || !present || !cluster) return;

  const input = restored(original, present, (key) => keys.includes(key));
  recover(CibError, undefined, () =>
    sandbox.runtime.transact((world) => {
      changeLiveCib(world, cluster.machine.name, { kind: 'replace', section: 'configuration', input }, WRITER);
    }),
  );
}
