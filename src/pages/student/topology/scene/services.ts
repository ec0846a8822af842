import type { PublicView } from '../../../../engine/view';
import type { Failover } from '../../../../views/account/account-view';
import { recentAccount } from '../../timeline/account-text';
import { standingFailovers } from '../aftermath';
import { type Chip, chipsOn, isGroup, isPinned, plainId } from '../chips';
import type { Scene } from './scene';

/** Helpers, a site's spare copy of the service, and what a stack or a mirror's disks already show. Never a running group. */
function isBesideThePoint({ resources, sites, policy }: PublicView, scene: Scene, chip: Chip): boolean {
  const { isFenceDevice, lacksTicket, agent } = chip.resource;
  if (scene.hasWholeNames && isGroup(chip) && chip.machine !== null) return false;
  if (chip.isHelper) return !(isFenceDevice && scene.hasFenceDevices);
  if (scene.hasStacks && policy.showsSettings && chip.resource.isStorage && chip.resource.directories === undefined)
    return chip.state === 'lost' || (chip.state === 'started' && chip.runningShare === 1 && chip.managed);
  if (lacksTicket && chip.machine === null)
    return sites.some(({ tickets }) => tickets.some(({ name, isGranted }) => isGranted && name === lacksTicket));

  const isMirror = Boolean(agent?.endsWith(':drbd')) && (chip.state === 'promoted' || chip.state === 'unpromoted');
  return (
    isMirror && scene.stores.length > 0 && Object.values(resources).some((each) => each.agent?.endsWith(':Filesystem'))
  );
}

/** The resources that are drawn on a machine or, for null, among those that run nowhere. */
export function shownChips(view: PublicView, scene: Scene, machine: string | null, selected: string | null) {
  if (!scene.hasServices) return { chips: [], omitted: 0 };

  const { chips, omitted } = chipsOn(view, machine, selected);
  if (scene.isDetailed) return { chips, omitted };

  const standsOut = (chip: Chip) => chip.isNamed || isPinned(chip, selected);
  const shown = chips
    .filter((chip) => standsOut(chip) || !isBesideThePoint(view, scene, chip))
    .map((chip) => (chip.resource.id === selected ? chip : { ...chip, members: chip.members.filter(standsOut) }))
    .sort((a, b) => Number(isBackground(a)) - Number(isBackground(b)));
  return { chips: shown, omitted };
}

/** What runs everywhere doesn't tell which machine serves. */
export const isBackground = (chip: Chip): boolean =>
  chip.isHelper || (chip.resource.kind === 'clone' && chip.state !== 'promoted');

/** The moves that still show, as an empty place and an arrow. A service that also stayed behind has not moved. */
export function movesOf(view: PublicView): Failover[] {
  const runsOn = (service: string, name: string) =>
    Object.values(view.resources).some(
      ({ id, places }) => plainId(id) === service && places.some(({ machine }) => machine === name),
    );
  const isRival = (name: string) => view.health.violations.some(({ machines }) => machines.includes(name));

  const failovers = recentAccount(view)?.failovers ?? standingFailovers(view);
  return failovers.filter(({ service, from, to }) => runsOn(service, to) && !runsOn(service, from) && !isRival(from));
}
