import type { PublicView } from '../../../../engine/view';
import type { MachineView } from '../../../../views/cluster-view';
import type { WaitKind, WaitView } from '../../../../views/mechanism-view';
import { useMessages } from '../../../messages';
import { useSettings } from '../../../shared/state/settings';
import { preciseDuration } from '../../../shared/time-text';
import { classes, useDrawing } from '../drawing';
import { DETAIL } from '../room/detail';
import { mechanismMessages } from './messages';
import { useNow } from './StageClock';

/** These normally end long before their timeout, so they show the time that they have taken. */
const LIMITS: readonly WaitKind[] = ['fence-agent', 'qdevice', 'action', 'start', 'stop', 'promote', 'demote'];
/** All members run these at once. */
const SHARED: readonly WaitKind[] = ['token', 'consensus', 'election'];

const REPEATS_MAX = 4;
/** A third digit doesn't fit into the ring. */
const DIAL_MAX_MS = 99_000;

/** What a machine waits for. A timer that many members of a partition run is drawn on the first of them only. */
export function waitOn({ mechanism: { waits } }: PublicView, { name, cluster }: MachineView): WaitView | undefined {
  // A lease runs down on its site's ticket.
  const wait = waits.find(({ machine, kind }) => machine === name && kind !== 'lease');
  if (!wait || !SHARED.includes(wait.kind)) return wait;

  const alike =
    cluster?.members.filter((member) => waits.find(({ machine }) => machine === member)?.kind === wait.kind) ?? [];
  return alike.length <= REPEATS_MAX || alike[0] === name ? wait : undefined;
}

/** A running timer as a ring with its seconds. The details also name it. */
export function Countdown({ wait }: { wait: WaitView }) {
  const t = useMessages(mechanismMessages);
  const language = useSettings((settings) => settings.language);
  const { scene, actions } = useDrawing();
  const { isDetailed } = scene;
  const { kind, since, until, subject = '' } = wait;
  const length = Math.max(1, until - since);
  const left = Math.min(length, Math.max(0, until - useNow()));
  const isLimit = LIMITS.includes(kind);
  const hasSeconds = !isLimit && left <= DIAL_MAX_MS;
  const shown = isLimit ? length - left : left;
  // A figure has no details that would explain an empty ring.
  if (isLimit && !isDetailed && !actions.selectResource) return null;

  return (
    <div
      className={classes('countdown', kind === 'watchdog' ? 'tone-bad' : 'tone-warn', !isDetailed && 'is-dial')}
      role="timer"
      data-wait={kind}
      data-detail={DETAIL.timer}
      title={t.timer[kind](subject)}
    >
      <svg viewBox="-12 -12 24 24" aria-hidden="true">
        <circle r={9} />
        <circle r={9} pathLength={1} strokeDasharray={`${left / length} 1`} />
      </svg>
      <span className={isDetailed ? undefined : 'spoken'}>{t.timer[kind](subject)}</span>
      <strong data-detail={DETAIL.fault}>
        {isDetailed ? preciseDuration(Math.max(100, shown), language) : hasSeconds && Math.ceil(left / 1000)}
        {isLimit && isDetailed && <small data-detail={DETAIL.aside}> / {preciseDuration(length, language, 0)}</small>}
      </strong>
    </div>
  );
}
