/** Chooses the disks whose contents are drawn. The others are folded. */
import type { PublicView } from '../../../../../engine/view';
import type { Area, DiskContents } from '../../../../../views/storage/storage-view';
import { isInDanger } from '../../scene/stores';
import { isTroubled, isUser } from './layer-kinds';

/** More disks of one volume group than this don't fit side by side. */
const OPEN_MAX = 2;

const groupsOn = ({ areas }: DiskContents): string[] => areas.flatMap(({ group }) => group?.name || []);

const isUnfinished = ({ volumes }: Area) => volumes.length === 0 || volumes.some(({ content }) => content === '');

/** The criteria, most important first. Apart from danger and stopped writes, no fault changes them. */
function rankOf(view: PublicView, { id, areas }: DiskContents): number[] {
  const disk = view.disks.find((each) => each.id === id);
  const volumes = areas.flatMap((area) => area.volumes);
  const layers = view.storage.layers.filter(({ disks }) => disks.includes(id));

  return [
    disk !== undefined && isInDanger(view, disk),
    view.orders?.copies.some((copy) => copy.id === id) === true,
    layers.some((layer) => layer.obstacle === 'locks' || (isUser(layer) && isTroubled(layer))),
    areas.some(isUnfinished),
    volumes.some(({ files }) => files),
    Math.max(0, ...volumes.map(({ createdAt = 0 }) => createdAt)),
    volumes.some(({ content }) => content !== 'sbd'),
    layers.some(({ kind }) => kind === 'mount' || kind === 'guest'),
    Boolean(disk?.keys.length),
    volumes.length > 0,
    layers.some(({ kind }) => kind !== 'device'),
  ].map(Number);
}

function compareRanks(a: readonly number[], b: readonly number[]): number {
  const at = a.findIndex((value, index) => value !== b[index]);
  return (b[at] ?? 0) - (a[at] ?? 0);
}

/** The selected disk, or else the one that is being worked on, and those that share a volume with it. None while all are blank. */
export function openDisksOf(view: PublicView, selected?: string): string[] {
  const { disks, layers } = view.storage;
  const ranked = disks.map((disk) => ({ disk, rank: rankOf(view, disk) })).sort((a, b) => compareRanks(a.rank, b.rank));
  const candidates = ranked.flatMap(({ disk, rank }) => (rank.some(Boolean) ? disk : []));
  const first = candidates.find(({ id }) => id === selected) ?? candidates[0];
  if (!first) return [];

  const isJoined = (disk: DiskContents) =>
    groupsOn(disk).some((name) => groupsOn(first).includes(name)) ||
    layers.some((layer) => layer.disks.includes(disk.id) && layer.disks.includes(first.id));
  const joined = candidates.filter((disk) => disk !== first && isJoined(disk));

  return [first, ...joined].slice(0, OPEN_MAX).map(({ id }) => id);
}
