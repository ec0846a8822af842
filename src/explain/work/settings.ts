/** What a line has written, and what it has replaced, in files and in the cluster's configuration. */
import { clustersOf } from '../../analysis/facts/clusters';
import { weakMemoize } from '../../kernel/memoize';
import { entryOf } from '../../kernel/records';
import { readFileIfThere } from '../../machine/files';
import type { Inode } from '../../world/file';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { descendant } from '../../xml/walk';

/** Stands for a path. */
const CLUSTER = 'cib';

/** Daemons write there while a command runs. */
const VOLATILE = /^\/(proc|sys|dev|run|var\/log|var\/lib\/pacemaker)$/;

export function fileIn({ machines }: World, name: string, path: string): string | undefined {
  const machine = entryOf(machines, name);
  return machine && readFileIfThere(machine, path);
}

/** Worlds share what is unchanged, so this is cheap. */
function changedFiles(before: Inode | undefined, after: Inode | undefined, path: string): string[] {
  if (before === after || VOLATILE.test(path)) return [];
  if (after?.kind !== 'directory') return after?.kind === 'file' ? [path] : [];
  const earlier = before?.kind === 'directory' ? before.entries : {};
  return Object.entries(after.entries).flatMap(([name, inode]) =>
    changedFiles(entryOf(earlier, name), inode, `${path}/${name}`),
  );
}

/** The places where a line on a machine may have changed a setting. */
export function placesChanged(before: World, after: World, machine: string): string[] {
  const [one, other] = [before, after].map(({ machines }) => entryOf(machines, machine)?.root);
  return [CLUSTER, ...changedFiles(one, other, '')];
}

/** A line for each attribute, after the names of the elements that lead to it. */
const attributesIn = weakMemoize(({ attributes: { id, name = id, ...rest }, children }: Element): string[] =>
  [...Object.entries(rest).map((pair) => pair.join('=')), ...children.flatMap(attributesIn)].map((line) =>
    name === undefined ? line : `${name} ${line}`,
  ),
);

function settingsIn(world: World, machine: string, place: string): string[] {
  if (place !== CLUSTER) return fileIn(world, machine, place)?.match(/\S.*/g) ?? [];
  const cluster = clustersOf(world).find(({ nodes }) => nodes.some((node) => node.machine.name === machine));
  const configuration = cluster && descendant(cluster.cib, 'configuration');
  return configuration ? attributesIn(configuration) : [];
}

export interface SettingsChange {
  readonly removed: readonly string[];
  readonly added: readonly string[];
}

export function changeAt(before: World, after: World, machine: string, place: string): SettingsChange {
  const [old, fresh] = [new Set(settingsIn(before, machine, place)), new Set(settingsIn(after, machine, place))];
  return { removed: [...old].filter((line) => !fresh.has(line)), added: [...fresh].filter((line) => !old.has(line)) };
}
