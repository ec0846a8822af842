/** Chooses what the topology draws. It reads only the view, which already lacks whatever an attempt withholds. */
import { type Focus, focusOf } from '../../../../course/focus';
import type { PublicView } from '../../../../engine/view';
import { entryOf } from '../../../../kernel/records';
import type { StageSubject } from '../../../../lab/format/schema';
import type { Plan } from '../../outline/tally';
import { controllersOf } from '../fence-controllers';
import { isNetworkHidden } from '../links';
import { type Aspect, aspectsOf } from './aspects';
import { type Breaks, breaksOn } from './breaks';
import { type Client, clientsOf } from './clients';
import { type Equipment, type Section, sectionsOf } from './equipment';
import { changesForFocus } from './focus';
import { networksOf } from './networks';
import { partitionsIn, type Side, sidesOf } from './sides';
import { type SiteMap, siteMapOf } from './site-map';
import { type Store, storesOf } from './stores';

export interface SceneOptions {
  /** The overview draws what the lesson is about, and is the default. */
  readonly level?: 'overview' | 'details';
  readonly subject?: StageSubject;
  readonly plan?: Plan;
  /** Leaves only the machines, so that they stay in sight above a panel of facts. */
  readonly isTrimmed?: boolean;
  /** A trimmed scene keeps its disks, since the facts may be about one of them. */
  readonly keepsStores?: boolean;
  /** Nothing in it can be selected, as on the home page. */
  readonly isFigure?: boolean;
  /** What the lesson is about. By default the open lab's goals tell. */
  readonly aspects?: readonly Aspect[];
}

export interface Scene {
  /** The one mechanism that a figure shows. */
  readonly focus?: Focus;
  /** A figure's lanes tell where the service went, so no arrow has to. */
  readonly hasLanes?: boolean;
  readonly isDetailed: boolean;
  readonly sections: readonly Section[];
  /** The overview of several sites, which has links between them instead of cables. */
  readonly siteMap?: SiteMap;
  readonly sides: ReadonlyMap<string, Side>;
  readonly clients: readonly Client[];
  readonly stores: readonly Store[];
  /** The networks whose cables are drawn. */
  readonly networks: ReadonlyMap<string, Breaks>;
  /** Networks and ports have their names beside them. */
  readonly hasLabels: boolean;
  readonly hasLinks: boolean;
  readonly hasCords: boolean;
  readonly hasControllers: boolean;
  readonly hasFenceDevices: boolean;
  readonly hasServices: boolean;
  readonly hasVotes: boolean;
  /** The clusters have their names and tickets above them. */
  readonly hasTitles: boolean;
  /** Each machine's storage is drawn as a stack inside it. */
  readonly hasStacks?: boolean;
  /** Every group is drawn, and room is made for the names. A figure and a trimmed scene keep to their box instead. */
  readonly hasWholeNames: boolean;
}

export const equipmentIn = (sections: readonly Section[]): Equipment[] =>
  sections.flatMap(({ equipment }) => equipment);

/** A machine outside the cluster matters if the lab works on it, it has data, or something has happened to it. */
function isInUse(view: PublicView, { key }: Equipment, stores: readonly Store[]): boolean {
  return (
    (Boolean(view.lab?.machines.includes(key)) && stores.every((store) => store.kind === 'shared')) ||
    stores.some(({ machine, writers }) => machine === key || writers.includes(key)) ||
    view.clients.some(({ holders }) => holders.includes(key)) ||
    Boolean(view.orders?.shop?.servers.includes(key)) ||
    view.mechanism.shots.some(({ hit }) => hit === key) ||
    (!isNetworkHidden(view) && view.repairs.some((repair) => 'machine' in repair && repair.machine === key))
  );
}

/** An array keeps the disks that aren't drawn large. Beside one that is, the overview leaves them out. */
function shownSections(
  view: PublicView,
  stores: readonly Store[],
  plan: Plan | undefined,
  isWhole: boolean,
): Section[] {
  const large = stores.flatMap(({ disk }) => disk ?? []);
  const sections = sectionsOf(view, plan);
  const hasCluster = sections.some(({ kind }) => kind === 'cluster');
  // A shop's spare machines and disks wait out of sight, also before there is a cluster.
  const isShop = view.orders?.shop !== undefined && stores.length > 0;

  const shown = (section: Section, each: Equipment): Equipment[] => {
    const disks = each.disks?.filter((disk) => (isWhole ? !large.includes(disk) : large.length === 0 && !isShop));
    const isEmptied = !each.machine && Boolean(each.disks?.length) && disks?.length === 0;
    const isOutside =
      each.kind === 'spare' || ((hasCluster || isShop) && section.kind === 'standalone' && each.machine);
    return !isEmptied && (isWhole || !isOutside || isInUse(view, each, stores)) ? [{ ...each, disks }] : [];
  };

  return sections
    .map((section) => ({ ...section, equipment: section.equipment.flatMap((each) => shown(section, each)) }))
    .filter(({ equipment }) => equipment.length > 0);
}

/** The cluster's own network, and any on which something is broken. Two machines need only the link between them. */
function essentialNetworks(view: PublicView, equipment: readonly Equipment[], hasLinks: boolean): string[] {
  const { needed, others } = networksOf(view);
  const nics = equipment.flatMap(({ machine }) => machine?.nics ?? []);
  const isPair =
    hasLinks && equipment.length === 2 && equipment.every(({ kind, remote }) => kind === 'node' && !remote);

  // A shop's only server has no other machine to be cabled to.
  const isAlone = equipment.length === 1 && view.orders?.shop !== undefined;

  return [...needed, ...others].filter((name, at) => {
    const isDown =
      !entryOf(view.networks, name)?.active || nics.some(({ network, plugged }) => network === name && !plugged);
    return isDown || (at === 0 ? !isPair && !isAlone : view.faults.some(({ network }) => network === name));
  });
}

/** Votes explain a cluster that has no quorum, and which side of a split goes on. In a pair they decide no split. */
function doVotesDecide({ equipment }: Section, isFigure: boolean): boolean {
  const beliefs = partitionsIn(equipment).map(({ belief }) => belief);
  // A figure has no details to turn to, so one missing vote is enough there.
  const isShort = isFigure && beliefs.some(({ votes, expectedVotes }) => votes < expectedVotes);
  const isContested = (beliefs.length > 1 || isShort) && beliefs.some(({ expectedVotes }) => expectedVotes > 2);
  return isContested || (beliefs.length > 0 && beliefs.every(({ quorate }) => !quorate));
}

/** A quorum device is there only for its vote. In a drill, its missing vote may be the fault that is to be found. */
const isDeviceShown = ({ machines, policy, lab }: PublicView): boolean =>
  policy.showsFaults && !lab?.isDrill && Object.values(machines).some(({ qdevice }) => qdevice);

function hasDeadCord(equipment: readonly Equipment[]): boolean {
  const cords = equipment.flatMap(({ machine }) => machine?.hardware?.cords ?? []);
  return cords.some(({ isPulled, isOutletOn }) => isPulled || !isOutletOn);
}

export function sceneOf(view: PublicView, options: SceneOptions = {}): Scene {
  const { level, subject = 'cluster', plan, isTrimmed = false, isFigure = false } = options;
  const isDetailed = level === 'details';
  const isCluster = subject === 'cluster';
  const aspects = options.aspects ?? aspectsOf(view);

  const stores = isCluster ? storesOf(view) : [];
  const shelved = isTrimmed && !options.keepsStores ? [] : stores;
  const sections = shownSections(view, shelved, plan, isDetailed || subject === 'hypervisor');
  const equipment = equipmentIn(sections);

  const hasCables = !isTrimmed && !isNetworkHidden(view);
  const hasFencePaths = !isTrimmed && (isDetailed || subject === 'fencing');
  const hasEveryNetwork = hasFencePaths || subject === 'hypervisor';
  const isAboutPower = aspects.includes('fencing') && equipment.some(({ machine }) => machine?.hardware);
  const hasLabels = hasEveryNetwork || isAboutPower || aspects.includes('networks');
  const { needed, others } = networksOf(view);
  const taught = [...needed, ...others.filter((name) => hasEveryNetwork || name !== 'default')];
  const siteMap =
    isCluster && !isDetailed && !hasLabels && stores.length === 0
      ? siteMapOf(sections, Boolean(view.mechanism.voting?.booth))
      : undefined;
  const networks =
    hasCables && !siteMap
      ? [...new Set([...(hasLabels ? taught : []), ...essentialNetworks(view, equipment, isCluster)])]
      : [];

  // In a figure of a mirror, the customers' lines and their orders already tell who serves.
  const isToldByOrders = isFigure && !isDetailed && stores.some(({ kind, orders }) => kind === 'copy' && orders);
  const scene = {
    isDetailed,
    sections,
    siteMap,
    sides: sidesOf(view, sections, stores),
    clients: isCluster && !isTrimmed ? clientsOf(view, stores) : [],
    stores: shelved,
    networks: new Map(networks.map((name) => [name, breaksOn(view, name, equipment)])),
    hasLabels: hasLabels && hasCables,
    hasLinks: isCluster && !isNetworkHidden(view),
    hasCords: hasCables && (hasFencePaths || isAboutPower || hasDeadCord(equipment)),
    hasControllers: hasFencePaths && controllersOf(view).length > 0,
    hasLanes: aspects.includes('lanes'),
    hasFenceDevices: aspects.includes('fencing'),
    hasServices: isCluster && !isToldByOrders,
    hasWholeNames: isCluster && !isDetailed && !isFigure && !isTrimmed && options.aspects === undefined,
    hasVotes:
      isDetailed ||
      (isCluster && (aspects.includes('votes') || isDeviceShown(view))) ||
      sections.some((section) => doVotesDecide(section, isFigure)),
    hasTitles:
      sections.filter(({ kind }) => kind === 'cluster').length > 1 ||
      view.sites.some(({ tickets }) => tickets.length > 0),
  };

  const focus = focusOf(aspects);
  return focus ? { ...scene, ...changesForFocus(view, sections, focus) } : scene;
}
