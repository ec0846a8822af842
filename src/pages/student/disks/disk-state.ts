import type { PublicView } from '../../../engine/view';
import type { DiskAccess, DiskView, KeyView, LayerView } from '../../../views/disk-view';
import type { diskMessages } from './messages';

type DiskMessages = typeof diskMessages.en;

const hasDevice = (layers: readonly LayerView[], path: string): boolean =>
  layers.some((layer) => path.endsWith(`/${layer.name}`) || hasDevice(layer.layers, path));

/** The machines that write to one file system on this disk without coordination: by mounting it, or through a guest. */
export function rivalWriters({ health }: PublicView, { users }: DiskView): readonly string[] {
  const allUse = (machines: readonly string[], use: DiskAccess) =>
    machines.every((name) => users.some(({ machine, access }) => machine === name && access === use));

  const isRivalry = ({ kind, what, machines }: PublicView['health']['violations'][number]) => {
    if (kind === 'active-twice') return allUse(machines, 'guest');

    // The same machines may share another disk safely, and name their disks differently. The path is the first writer's.
    const isThisDisk = users.some(({ machine, layers }) => machine === machines[0] && hasDevice(layers, what));
    return kind === 'mounted-twice' && isThisDisk && allUse(machines, 'mounted');
  };
  return health.violations.find(isRivalry)?.machines ?? [];
}

const SHOWN_LINES = 2;
const LINE_LENGTH = 24;

/** What is wrong with a disk's contents, or is about to be. Empty if nothing is. */
export function troubleText(view: PublicView, disk: DiskView, t: DiskMessages): string {
  const writers = rivalWriters(view, disk);
  const lost = disk.damage?.lost ?? [];
  const quoted = lost
    .filter(Boolean)
    .slice(0, SHOWN_LINES)
    .map((line) => `“${line.length > LINE_LENGTH ? `${line.slice(0, LINE_LENGTH)}…` : line}”`);
  return [
    writers.length > 0 && t.rivalWriters(writers.join(', ')),
    disk.damage && t.damage[disk.damage.of],
    lost.length > 0 && t.lostFiles(lost.length, quoted.join(', ')),
  ]
    .filter(Boolean)
    .join(' ');
}

export const keysHeldBy = ({ keys }: DiskView, machine: string): KeyView[] =>
  keys.filter(({ owner }) => owner === machine);

export const keysText = (keys: readonly KeyView[], t: DiskMessages): string =>
  keys.length > 0 ? `${t.key} ${keys.map(({ key }) => key.slice(-8)).join(', ')}` : '';

export const diskLabel = ({ name, users }: DiskView, t: DiskMessages): string =>
  [t.disk(name), ...users.map(({ machine, access }) => `${machine} ${t.access[access]}`)].join(', ');
