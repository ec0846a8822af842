/** Tells SBD from power fencing. Every page downloads this file; the rest of the folder is loaded with SBD. */
import type { PublicView } from '../../../../engine/view';
import { entryOf } from '../../../../kernel/records';
import type { ResourceView } from '../../../../views/cluster-view';
import type { WaitView } from '../../../../views/mechanism-view';
import type { SbdDiskView } from '../../../../views/sbd-view';
import { plainId } from '../chips';
import type { GlyphName } from '../Glyph';

export const isSbdDevice = ({ isFenceDevice, agent }: ResourceView): boolean =>
  isFenceDevice && /[_/]sbd$/.test(agent ?? '');

const isFencedByWatchdog = ({ sites }: PublicView, target: string): boolean =>
  sites.some(
    ({ fencing }) =>
      fencing && fencing !== 'off' && entryOf(fencing, target)?.some(({ device }) => device === 'watchdog'),
  );

/** How a machine is fenced. While its device is unknown or withheld, the devices that the cluster has tell. */
export function fencingWayOf(view: PublicView, target: string): 'power' | 'message' | 'watchdog' {
  const { resources, mechanism } = view;
  const used = mechanism.shots.find((shot) => shot.target === target)?.device?.split(', ');
  if (used?.at(-1) === 'watchdog') return 'watchdog';

  const devices = Object.values(resources).filter(
    ({ id, kind, isFenceDevice }) => isFenceDevice && kind !== 'group' && (used?.includes(plainId(id)) ?? true),
  );
  if (devices.length === 0) return !used && isFencedByWatchdog(view, target) ? 'watchdog' : 'power';
  return devices.every(isSbdDevice) ? 'message' : 'power';
}

export const fencingGlyphOf = (view: PublicView, target: string): GlyphName =>
  fencingWayOf(view, target) === 'power' ? 'bolt' : 'reset';

export const sbdDiskOf = ({ roles }: PublicView, id: string | undefined): SbdDiskView | undefined =>
  roles.sbd?.disks.find((disk) => disk.id === id);

/** fence_sbd takes msgwait, and not the agent's timeout. In the overview, a watchdog has a ring of its own. */
export function withSbdTimers(
  { roles: { sbd } }: PublicView,
  wait: WaitView | undefined,
  isDetailed: boolean,
): WaitView | undefined {
  if (wait?.kind === 'fence-agent') {
    const msgwait = sbd?.msgwaits.find(({ machine, target }) => machine === wait.machine && target === wait.subject);
    return msgwait ? { ...wait, kind: 'self-fence', since: msgwait.since, until: msgwait.until } : wait;
  }

  const watchdog = sbd?.nodes.find(({ machine }) => machine === wait?.machine)?.watchdog;
  if (wait?.kind !== 'watchdog' || !watchdog) return wait;
  return isDetailed ? { ...wait, since: wait.until - watchdog.timeoutMs } : undefined;
}
