/** In a lab about storage, how far the work has come. It says more than that there is no cluster or no service yet. */
import type { PublicView } from '../../../../engine/view';
import type { Area } from '../../../../views/storage/storage-view';
import type { Names } from '../name-lists';
import type { Statement, StorageStep } from './statement';

const stepOf = (step: StorageStep, subject: Names = [], machines: Names = []): Statement => ({
  kind: 'storage-step',
  tone: 'plain',
  subject,
  step,
  machines,
});

export const isStorageLab = ({ labs, labId }: PublicView): boolean =>
  labs.some(({ id, subject }) => id === labId && subject === 'storage');

/** Before there is a cluster, and before any target. */
export function firstStorageSteps(view: PublicView): Statement[] {
  if (!isStorageLab(view) || view.storage.sessions.length > 0) return [];

  const mirrors = Object.values(view.machines).filter(({ drbd = [] }) => drbd.length > 0);
  const primaries = mirrors.flatMap(({ name, drbd = [] }) => (drbd.some(({ role }) => role === 'Primary') ? name : []));
  return [mirrors.length > 0 ? stepOf('mirror', [], primaries) : stepOf('none')];
}

/** An area without a volume yet is the one that is being worked on. Otherwise it is the one with the newest volume. */
const recencyOf = ({ volumes }: Area): number =>
  volumes.some(({ name, content }) => name || content)
    ? Math.max(...volumes.map(({ createdAt = 0 }) => createdAt))
    : Number.MAX_SAFE_INTEGER;

/** While the lab's service isn't configured: the volume that is being built for it. */
export function volumeSteps(view: PublicView): Statement[] {
  const areas = view.storage.disks.flatMap(({ id, areas }) => areas.map((area) => ({ id, area })));
  const [latest] = areas.sort((a, b) => recencyOf(b.area) - recencyOf(a.area));
  const disk = view.disks.find(({ id }) => id === latest?.id);
  if (!isStorageLab(view) || !latest || !disk) return [];

  const { group, volumes, partition } = latest.area;
  const [volume] = volumes
    .filter(({ name, content }) => name || content)
    .sort((a, b) => (b.createdAt ?? 0) - (a.createdAt ?? 0));
  if (!volume && !group) return partition === undefined ? [] : [stepOf('partition', [disk.name])];
  if (!volume) return [group?.name ? stepOf('group', [group.name]) : stepOf('physical-volume', [disk.name])];
  if (volume.isUnread || !volume.name) return [];
  if (!volume.content) return [stepOf('volume', [volume.name])];

  const mounts = view.storage.layers.filter(({ kind, region }) => kind === 'mount' && region === volume.id);
  const directories = Object.values(view.resources).flatMap((each) => each.directories ?? []);
  if (mounts.some(({ path }) => directories.includes(path))) return [];

  const machines = [...new Set(mounts.map(({ machine }) => machine))];
  return [stepOf(machines.length > 0 ? 'mounted' : 'file-system', [volume.name], machines)];
}
