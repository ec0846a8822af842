/** What each machine shows when the machines are rows: its services, each with its mount and its clients. */
import type { PublicView } from '../../../../../engine/view';
import { entryOf } from '../../../../../kernel/records';
import type { StackLayer } from '../../../../../views/storage/storage-view';
import type { Chip } from '../../chips';
import { type Client, clientOf } from '../../scene/clients';
import type { Equipment } from '../../scene/equipment';
import { shownChips } from '../../scene/services';
import { isInDanger } from '../../scene/stores';
import { isStorageLab } from '../../statements/storage-steps';
import { isTroubled, isUser } from './layer-kinds';
import type { StorageScene } from './scene';
import { stackOf } from './stacks';

export interface Service {
  readonly chip: Chip;
  readonly mount?: StackLayer;
}

export interface Row {
  readonly services: readonly Service[];
  /** Its open stack, and the mounts that stand beside no service. */
  readonly layers: readonly StackLayer[];
  /** Something is said in words of its state, or of a fault in it. */
  readonly hasNote: boolean;
}

const WORDLESS_STATES = ['member', 'off', 'paused', 'crashed'];

/** Whether the lab or a fault is about the storage, or no service uses it yet. Otherwise the stacks stay closed. */
export function isStorageConcerned(view: PublicView, { connections, hasSwitches }: StorageScene): boolean {
  const { storage, disks, resources, orders } = view;

  return (
    isStorageLab(view) ||
    !Object.values(resources).some(({ directories }) => directories) ||
    hasSwitches ||
    Boolean(orders?.copies.length) ||
    storage.layers.some(isTroubled) ||
    connections.some(({ state, isAwaited }) => (state !== 'up' && state !== 'known') || isAwaited) ||
    disks.some((disk) => isInDanger(view, disk) || disk.users.some(({ access }) => access === 'refused'))
  );
}

function hasNote(view: PublicView, { key, machine, site }: Equipment): boolean {
  const state = machine?.state ?? 'off';

  return (
    (!WORDLESS_STATES.includes(state) && (state !== 'running' || site !== undefined)) ||
    (view.policy.showsFaults &&
      machine?.power === 'running' &&
      (view.repairs.some((repair) => 'machine' in repair && repair.machine === key) ||
        view.faults.some(({ from }) => from === key))) ||
    view.health.violations.some(({ machines }) => machines.includes(key))
  );
}

export function rowOf(
  view: PublicView,
  storage: StorageScene,
  node: Equipment,
  fits: (service: Service) => boolean,
): Row {
  const { layers, isStub } = stackOf(view, storage, node.key);
  // In a summary, trouble with the open disk stands for that with the others.
  const hasStubs = !storage.isSummary || !layers.some((layer) => !isStub(layer) && isTroubled(layer));
  const open = layers.filter((layer) => !isStub(layer) || (hasStubs && isTroubled(layer)));
  const isConcerned = open.some((layer) => isUser(layer) || isTroubled(layer));
  const { chips } = shownChips(view, storage.scene, node.key, storage.selectedResource);
  const isSummarised = storage.isSummary && !(storage.keepsTrouble && open.some(isTroubled));
  const stack = isSummarised || (storage.isSparse && chips.length > 0 && !isConcerned) ? [] : open;
  const mounts = view.storage.layers.filter(
    ({ id, machine, kind, disks }) =>
      machine === node.key &&
      (kind === 'directory' || (kind === 'mount' && disks.length > 0)) &&
      !stack.some((layer) => layer.id === id),
  );

  const free = new Set(mounts);
  const services = chips.map((chip): Service => {
    const mount = [...free].find(({ path }) => chip.resource.directories?.includes(path));
    return mount && fits({ chip, mount }) && free.delete(mount) ? { chip, mount } : { chip };
  });

  return { services, layers: [...stack, ...free], hasNote: hasNote(view, node) };
}

/** Rows have a place for every address, where the ordinary picture has two. */
export function rowClientsOf(view: PublicView, { scene }: StorageScene): readonly Client[] {
  if (view.orders?.shop || view.clients.length === 0) return scene.clients;

  const mounted = view.storage.layers.flatMap(({ source }) => source?.address ?? []);
  const portals = view.storage.sessions.flatMap(({ iscsi }) => iscsi?.portal ?? []);
  const probes = view.clients.filter(({ address }) => ![...mounted, ...portals].includes(address));

  // While no machine has its address, a client stays where the cluster believes that to be.
  return probes.map((probe) => {
    const client = clientOf(view, probe);
    const places = Object.values(view.resources).flatMap(({ address, places }) =>
      address === probe.address ? places : [],
    );
    return client.targets.length > 0 ? client : { ...client, targets: places.map(({ machine }) => machine) };
  });
}

/** Whether a service, or a member of it, is the address that a client uses. */
export const isUsedBy = ({ resources }: PublicView, { resource }: Chip, { probe }: Client): boolean =>
  [resource, ...resource.parts.map((id) => entryOf(resources, id))].some(
    (each) => probe !== undefined && each?.address === probe.address,
  );
