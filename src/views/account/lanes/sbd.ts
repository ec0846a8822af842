import type { WaitView } from '../../mechanism-view';
import type { SbdView } from '../../sbd-view';
import type { LaneTimer } from './timers';

/** The timers of a moment, with SBD's under their own names: the watchdogs, msgwait, and the time since a reset. */
export function withSbd(waits: readonly WaitView[], sbd: SbdView | undefined): readonly LaneTimer[] {
  if (!sbd) return waits;

  const { nodes, msgwaits } = sbd;
  const others = waits.filter(
    (wait) => wait.kind !== 'watchdog' || !nodes.some(({ machine }) => machine === wait.machine),
  );
  const own = nodes.flatMap(({ machine, watchdog, resetAt }): LaneTimer[] => {
    if (resetAt !== undefined) return [{ kind: 'reset', machine, since: resetAt, until: Number.POSITIVE_INFINITY }];
    if (watchdog?.until === undefined) return [];
    return [{ kind: 'watchdog', machine, since: watchdog.until - watchdog.timeoutMs, until: watchdog.until }];
  });
  const messages = msgwaits.map(({ target, ...wait }): LaneTimer => ({ ...wait, kind: 'msgwait', subject: target }));

  return [...others, ...own, ...messages];
}
