/** Chooses what the picture of storage draws. */
import type { PublicView } from '../../../../../engine/view';
import { entryOf } from '../../../../../kernel/records';
import type { DiskView } from '../../../../../views/disk-view';
import type { DiskContents, SessionView, StackLayer, TargetView } from '../../../../../views/storage/storage-view';
import type { Plan } from '../../../outline/tally';
import { isNetworkHidden, linkBetween } from '../../links';
import type { Breaks } from '../../scene/breaks';
import { type Equipment, sectionsOf } from '../../scene/equipment';
import { networksOf } from '../../scene/networks';
import { equipmentIn, type Scene } from '../../scene/scene';
import { isInDanger } from '../../scene/stores';
import { type Connection, connectionsOf, unknownConnection } from './connections';
import { isUser } from './layer-kinds';
import { openDisksOf } from './open-disks';

export interface Disk extends DiskContents {
  readonly view: DiskView;
  readonly isOpen: boolean;
  /** In a figure, its contents are all that tells of it. */
  readonly isUnnamed?: boolean;
}

/** Disks that stand together: those of a target, or the hypervisor's images. */
export interface DiskArray {
  readonly key: string;
  /** Absent if no machine of its own serves it. */
  readonly equipment?: Equipment;
  readonly disks: readonly Disk[];
  readonly targets: readonly TargetView[];
}

/** A machine that mounts what the nodes serve. It stands above them. */
export interface Consumer {
  readonly machine: string;
  /** Absent if the machine also stands elsewhere in the picture. */
  readonly equipment?: Equipment;
  readonly layers: readonly StackLayer[];
  readonly connections: readonly Connection[];
}

export interface StorageScene {
  /** The ordinary scene, with what is left for its own parts to draw. */
  readonly scene: Scene;
  readonly nodes: readonly Equipment[];
  readonly arrays: readonly DiskArray[];
  readonly consumers: readonly Consumer[];
  /** How many further consumers there is no room for. */
  readonly hiddenConsumers: number;
  /** From the nodes to the arrays. */
  readonly connections: readonly Connection[];
  readonly networks: readonly string[];
  /** The wires run through their networks' switches, instead of straight to the array. */
  readonly hasSwitches: boolean;
  /** In a drill, no stack, session or disk is drawn, since any of them could show the fault. */
  readonly isClosed: boolean;
  /** It can be clicked, so every cable has a plug. */
  readonly hasAllPlugs: boolean;
  /** The stacks have only their devices and what uses those. */
  readonly isAbridged?: boolean;
  /** No room is kept for what may come later. */
  readonly isTight?: boolean;
  /** The arrays and the wires to them are left to a table, or have no room below the rows. */
  readonly isNodesOnly?: boolean;
  /** The machines stand one above the other. */
  readonly isRows?: boolean;
  /** The rows' stacks are closed, and every disk shows its volumes. */
  readonly isSummary?: boolean;
  /** In a summary, a row whose storage is in trouble still has its stack. */
  readonly keepsTrouble?: boolean;
  /** A row with services has its stack only if it uses the open disk, or is kept from it. */
  readonly isSparse?: boolean;
  readonly selectedResource: string | null;
}

export interface StorageOptions {
  readonly plan?: Plan;
  readonly selectedDisk?: string;
  readonly selectedResource?: string | null;
  readonly isFigure?: boolean;
  /** Nothing is left out for lack of room, since a selected part must stay. */
  readonly keepsAll?: boolean;
  /** In a box that is too low for even the briefest picture, that is returned all the same. */
  readonly mayScroll?: boolean;
  /** A table beside the picture tells of the arrays too. */
  readonly hasTable?: boolean;
}

const CONSUMERS_MAX = 3;

function arraysOf(view: PublicView, whole: readonly Equipment[], selectedDisk: string | undefined): DiskArray[] {
  const { disks, targets } = view.storage;
  const open = openDisksOf(view, selectedDisk);
  // A target that has no backstore yet is no array in the ordinary scene.
  const servers = whole.filter(
    ({ key, kind, site }) => kind === 'array' || (!site && targets.some(({ server }) => server === key)),
  );
  const built = servers.filter((each) => each.machine || each.disks?.length);

  return (built.length > 0 ? built : servers).map((equipment) => ({
    key: equipment.key,
    equipment:
      equipment.machine || built.length === 0 ? { ...equipment, kind: 'array' as const, disks: [] } : undefined,
    disks: disks.flatMap((disk) => {
      const own = equipment.disks?.find(({ id }) => id === disk.id);
      return own ? { ...disk, view: own, isOpen: open.includes(disk.id) } : [];
    }),
    targets: targets.filter(({ server }) =>
      equipment.machine ? server === equipment.key : !servers.some(({ key }) => key === server),
    ),
  }));
}

const closedArrays = (whole: readonly Equipment[]): DiskArray[] =>
  whole
    .filter(({ kind }) => kind === 'array')
    .slice(0, 1)
    .map((array) => ({ key: array.key, equipment: array.machine && { ...array, disks: [] }, disks: [], targets: [] }));

/** A figure that is about one disk leaves the others out. */
function forFigure(array: DiskArray): DiskArray {
  const open = array.disks.filter(({ isOpen }) => isOpen);
  return open.length === 1
    ? { ...array, disks: open.map((disk) => ({ ...disk, isUnnamed: disk.areas.length > 0 })) }
    : array;
}

function arrayOf({ storage }: PublicView, arrays: readonly DiskArray[], { id, server }: SessionView): string {
  const seen = storage.layers.flatMap(({ session, disks }) => (session === id ? disks : []));
  const array =
    arrays.find(({ key }) => key === server) ??
    arrays.find(({ disks }) => disks.some((disk) => seen.includes(disk.id) || disk.view.server === server)) ??
    arrays.find(({ equipment }) => equipment?.machine?.power === 'off') ??
    arrays[0];
  return array?.key ?? server;
}

function shareConnection({ id, machine, source, flow = 'idle' }: StackLayer): Connection {
  return { id, machine, to: source?.server ?? '', network: null, state: 'up', flows: new Map([[id, flow]]) };
}

/** NFS clients, and the initiators of a target that the cluster itself runs. */
function consumersOf({ storage }: PublicView, initiators: readonly Connection[]): Consumer[] {
  const shares = storage.layers.filter(({ kind }) => kind === 'share');
  const connections = [...initiators, ...shares.map(shareConnection)];
  const isInitiator = (name: string) => initiators.some(({ machine }) => machine === name);

  return [...new Set(connections.map(({ machine }) => machine))].map((machine) => ({
    machine,
    layers: storage.layers.filter(
      (layer) =>
        layer.machine === machine && (layer.kind === 'share' || (isInitiator(machine) && layer.disks.length > 0)),
    ),
    connections: connections.filter((each) => each.machine === machine),
  }));
}

/** Where they don't all fit, those whose writes are stopped come first, and the last place has the count. */
function shownConsumers(all: readonly Consumer[]): Consumer[] {
  if (all.length <= CONSUMERS_MAX) return [...all];

  const isStopped = ({ layers }: Consumer) => Number(layers.some(({ obstacle }) => obstacle));
  const first = all.toSorted((a, b) => isStopped(b) - isStopped(a)).slice(0, CONSUMERS_MAX - 1);
  return all.filter((each) => first.includes(each));
}

/** No trunk is drawn between the nodes. A cut between neighbours stands for all cuts that cross the same gap. */
function cutsBetween(view: PublicView, nodes: readonly Equipment[]): Map<string, Breaks> {
  const isCut = ({ machine: a, site }: Equipment, other: Equipment | undefined) =>
    a && other?.machine && site && site === other.site && linkBetween(view, a, other.machine).state === 'cut';

  const pairs = nodes.flatMap((node, at) => {
    const gap = nodes.findIndex((each, index) => index >= at && isCut(each, nodes[index + 1]));
    const end = gap === at ? at + 2 : gap < 0 ? nodes.length : gap + 1;
    return nodes.slice(at + 1, end).flatMap((other) => (isCut(node, other) ? [[node.key, other.key] as const] : []));
  });
  return new Map([['', { isolated: [], before: [], pairs }]]);
}

/** Those with a session, and in a lab about networks all that an array has a cable on. */
function networksFor(view: PublicView, scene: Scene, arrays: readonly DiskArray[], wires: readonly Connection[]) {
  const nics = arrays.flatMap(({ equipment }) => equipment?.machine?.nics ?? []);
  const isTaught = (name: string) =>
    scene.hasLabels && scene.networks.has(name) && nics.some((nic) => nic.network === name);

  const { needed, others } = networksOf(view);
  const networks = [...needed, ...others]
    .filter((name) => wires.some(({ network }) => network === name) || isTaught(name))
    .sort((a, b) => Object.keys(view.networks).indexOf(a) - Object.keys(view.networks).indexOf(b));

  const isDown = (name: string) =>
    !entryOf(view.networks, name)?.active || nics.some(({ network, plugged }) => network === name && !plugged);
  return { networks, hasSwitches: networks.length > 1 || networks.some(isDown) };
}

const isInTrouble = (view: PublicView): boolean =>
  view.storage.layers.some((layer) => isUser(layer) && layer.obstacle) ||
  view.disks.some((disk) => isInDanger(view, disk));

/** The layers above the hypervisor's shared images. */
function layersOnImages({ storage: { layers, sessions } }: PublicView): StackLayer[] {
  const images = layers.flatMap(({ session, disks }) =>
    sessions.some(({ id, iscsi }) => id === session && !iscsi) ? disks : [],
  );
  return layers.filter(({ kind, disks }) => kind !== 'device' && disks.some((id) => images.includes(id)));
}

/** A mirror that nobody uses gives way to a shared image that has a volume or a mount. */
function isMirrorAside(view: PublicView): boolean {
  const hasDiverged = Object.values(view.machines).some(({ drbd = [] }) => drbd.some((each) => each.hasDiverged));
  if (hasDiverged || view.roles.copies.length > 0) return false;

  const usesMirror = view.storage.layers.some((layer) => isUser(layer) && layer.disks.length === 0);
  return layersOnImages(view).length > 0 && !usesMirror && !view.disks.some((disk) => isInDanger(view, disk));
}

/** Undefined where the ordinary picture has more to tell, as of power cords while the storage is in order. */
export function storageSceneOf(view: PublicView, scene: Scene, options: StorageOptions): StorageScene | undefined {
  const sections = sectionsOf(view, options.plan);
  const whole = equipmentIn(sections);
  if (scene.hasCords && !isInTrouble(view)) return undefined;

  const stores = isMirrorAside(view) ? scene.stores.filter(({ kind }) => kind !== 'copy') : scene.stores;
  const copies = stores.filter(({ kind }) => kind === 'copy');
  const isClosed = !view.policy.showsSettings;
  const found = isClosed ? closedArrays(whole) : arraysOf(view, whole, options.selectedDisk);
  if (copies.length > 0 && found.some(({ equipment }) => equipment?.machine)) return undefined;
  if (copies.length > 0 && layersOnImages(view).some(isUser)) return undefined;

  // What a mirrored pair exports lies on its copies.
  const arrays = copies.length > 0 ? [] : found.map((array) => (options.isFigure ? forFigure(array) : array));
  const all = isClosed
    ? arrays.flatMap((array) => whole.flatMap(({ key, site }) => (site ? unknownConnection(key, array.key) : [])))
    : connectionsOf(view, (session) => arrayOf(view, arrays, session));
  // The hypervisor's images lead to no target, so their nodes are no clients of one.
  const isImage = ({ id }: Connection) => view.storage.sessions.some((session) => session.id === id && !session.iscsi);
  const consumers = consumersOf(view, arrays.length > 0 ? [] : all.filter((each) => !isImage(each)));
  const connections = arrays.length > 0 ? all : [];

  // The nodes that serve a shop would be drawn twice, which leaves no width for its orders.
  const isInCluster = ({ machine }: Consumer) => whole.some(({ key, site }) => key === machine && site);
  if (view.orders?.shop && consumers.some(isInCluster)) return undefined;

  // A figure of a disk's contents has no room for machines that have nothing to do with it.
  const hasBystanders = !options.isFigure || arrays.every(({ disks }) => disks.every(({ isOpen }) => !isOpen));
  const isArray = ({ key, kind }: Equipment) => kind === 'array' || arrays.some((array) => array.key === key);
  const isConsumer = ({ key }: Equipment) => consumers.some(({ machine }) => machine === key);
  const isNode = (each: Equipment) =>
    Boolean(each.site) ||
    connections.some(({ machine }) => machine === each.key) ||
    copies.some(({ machine }) => machine === each.key) ||
    (hasBystanders && !isConsumer(each) && equipmentIn(scene.sections).some(({ key }) => key === each.key));
  const rows = sections
    .map((section) => ({ ...section, equipment: section.equipment.filter((each) => !isArray(each) && isNode(each)) }))
    .filter(({ equipment }) => equipment.length > 0);
  const nodes = equipmentIn(rows);
  if (nodes.length === 0) return undefined;

  const shown = shownConsumers(consumers);
  const mounted = view.storage.layers.flatMap(({ source }) => source?.address ?? []);
  const served = view.storage.sessions.flatMap(({ iscsi }) => iscsi?.portal ?? []);
  return {
    scene: {
      ...scene,
      sections: rows,
      stores,
      clients: scene.clients.filter(({ probe }) => ![...mounted, ...served].includes(probe?.address ?? '')),
      networks: cutsBetween(view, nodes),
      hasLabels: false,
      hasCords: false,
      siteMap: undefined,
      hasServices: scene.hasServices && !options.isFigure,
      hasVotes: scene.hasVotes && !options.isFigure,
      hasStacks: true,
    },
    nodes,
    arrays,
    consumers: shown.map((consumer) => ({
      ...consumer,
      equipment: whole.find((each) => each.key === consumer.machine && !isArray(each) && !nodes.includes(each)),
    })),
    hiddenConsumers: consumers.length - shown.length,
    isClosed,
    selectedResource: options.selectedResource ?? null,
    hasAllPlugs: !options.isFigure && !isNetworkHidden(view),
    connections: connections.filter(({ machine }) => nodes.some(({ key }) => key === machine)),
    ...networksFor(view, scene, arrays, connections),
  };
}
