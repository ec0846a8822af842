/** Sorts a machine's layers into the rows of its stack. */
import type { PublicView } from '../../../../../engine/view';
import type { Area, StackLayer } from '../../../../../views/storage/storage-view';
import { isUser } from './layer-kinds';
import type { StorageScene } from './scene';

/** From the bottom up. Each layer lies one row above the highest that it rests on. */
export function rowsOf(layers: readonly StackLayer[]): StackLayer[][] {
  const lowerOf = ({ below }: StackLayer) => layers.filter(({ id }) => below.includes(id));
  const levelOf = (layer: StackLayer): number => Math.max(-1, ...lowerOf(layer).map(levelOf)) + 1;

  const rows: StackLayer[][] = [];
  for (const layer of layers) {
    const level = levelOf(layer);
    rows[level] = [...(rows[level] ?? []), layer];
  }

  for (const [level, row] of rows.entries()) {
    const placeOf = ({ below }: StackLayer) => rows[level - 1]?.findIndex(({ id }) => below.includes(id)) ?? 0;
    row.sort((a, b) => placeOf(a) - placeOf(b));
  }
  return rows;
}

/** The devices, with the mounts and guests right on top of them. */
function abridged(layers: readonly StackLayer[]): StackLayer[] {
  const devices = layers.filter(({ kind }) => kind === 'device');
  const users = layers.filter(({ kind }) => kind === 'mount' || kind === 'guest');
  const devicesUnder = ({ below }: StackLayer): string[] =>
    layers
      .filter(({ id }) => below.includes(id))
      .flatMap((lower) => (lower.kind === 'device' ? lower.id : devicesUnder(lower)));

  return [...devices, ...users.map((user) => ({ ...user, below: devicesUnder(user) }))];
}

const depthOf = ({ partition, group }: Area) => 1 + Number(partition !== undefined) + Number(group !== undefined);

/** The rows that the tallest stack has or will have, so that a failover changes no machine's size. */
export function rowsNeeded(
  view: PublicView,
  stacks: readonly (readonly StackLayer[])[],
  areas: readonly Area[],
): number {
  const hasMultipath = stacks.some((layers) => layers.some(({ kind }) => kind === 'multipath'));
  const hasExport = Object.values(view.resources).some(({ agent }) => agent?.endsWith(':nfsserver'));
  const devices = Math.max(
    1,
    ...areas.map((area) => depthOf(area) + Number(hasMultipath)),
    ...stacks.map((layers) => rowsOf(layers.filter((layer) => !isUser(layer))).length),
  );

  return Math.max(devices + 1 + Number(hasExport), ...stacks.map((layers) => rowsOf(layers).length));
}

/** The layers that a node's stack has: those of the open disks, and a device for each folded one. */
export function stackOf(
  { storage }: PublicView,
  { arrays, networks, connections, isAbridged }: StorageScene,
  machine: string,
) {
  const open = arrays.flatMap(({ disks }) => disks.flatMap(({ id, isOpen }) => (isOpen ? id : [])));
  const drawn = arrays.flatMap(({ disks }) => disks.map(({ id }) => id));
  const isOpen = ({ disks }: StackLayer) =>
    arrays.length > 0 ? disks.some((id) => open.includes(id)) : disks.length === 0;

  // A path stands above the plug of its network.
  const networkOf = ({ session }: StackLayer) => connections.find(({ id }) => id === session)?.network ?? '';
  const placeOf = (layer: StackLayer) =>
    networks.indexOf(networkOf(layer)) * drawn.length + drawn.indexOf(layer.disks[0] ?? '');

  const own = storage.layers.filter((layer) => layer.machine === machine && layer.kind !== 'share');
  const layers = own.filter(
    (layer) =>
      isOpen(layer) ||
      layer.kind === 'directory' ||
      (layer.session !== undefined && drawn.includes(layer.disks[0] ?? '')),
  );
  return {
    layers: (isAbridged ? abridged(layers) : layers).toSorted((a, b) =>
      a.session && b.session ? placeOf(a) - placeOf(b) : Number(!a.session) - Number(!b.session),
    ),
    isStub: (layer: StackLayer) => open.length > 0 && layer.kind === 'device' && !isOpen(layer),
  };
}
