import type { WaitView } from '../../mechanism-view';
import type { SbdView } from '../../sbd-view';
import type { LaneTimer } from './timers';

/** The timers of a moment, with SBD's under their own names: the watchdogs, msgwait, and a reset until its boot is over. */
export function withSbd(waits: readonly WaitView[], sbd: SbdView | undefined): readonly LaneTimer[] {
  if (!sbd) return waits;

  const { nodes, disks, msgwaits } = sbd;
  const slots = disks.flatMap((disk) => disk.slots);
  const isReplaced = ({ kind, machine, subject }: WaitView) =>
    kind === 'watchdog'
      ? nodes.some((node) => node.machine === machine)
      : kind === 'fence-agent' && slots.some((slot) => slot.machine === subject && slot.message);

  const own = nodes.flatMap(({ machine, watchdog, resetAt, bootedAt = Number.POSITIVE_INFINITY }): LaneTimer[] => {
    if (resetAt !== undefined) return [{ kind: 'reset', machine, since: resetAt, until: bootedAt }];
    if (watchdog?.until === undefined) return [];
    return [{ kind: 'watchdog', machine, since: watchdog.until - watchdog.timeoutMs, until: watchdog.until }];
  });
  const messages = msgwaits.map(({ target, ...wait }): LaneTimer => ({ ...wait, kind: 'msgwait', subject: target }));

  return [...waits.filter((wait) => !isReplaced(wait)), ...own, ...messages];
}
