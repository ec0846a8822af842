import type { WaitKind, WaitView } from '../../../../views/mechanism-view';
import { useMessages } from '../../../messages';
import { useSettings } from '../../../shared/state/settings';
import { preciseDuration } from '../../../shared/time-text';
import { mechanismMessages } from './messages';
import { useNow } from './StageClock';

/** These normally end long before their timeout, so they show the time that they have taken. */
const LIMITS: readonly WaitKind[] = ['fence-agent', 'qdevice', 'action', 'start', 'stop', 'promote', 'demote'];

/** A running timer: a ring that runs down, its name and its value. */
export function Countdown({ wait }: { wait: WaitView }) {
  const t = useMessages(mechanismMessages);
  const language = useSettings((settings) => settings.language);
  const { kind, since, until, subject = '' } = wait;
  const length = Math.max(1, until - since);
  const left = Math.min(length, Math.max(0, until - useNow()));
  const isLimit = LIMITS.includes(kind);
  return (
    <div className={`countdown tone-${kind === 'watchdog' ? 'bad' : 'warn'}`} role="timer" data-wait={kind}>
      <svg viewBox="-12 -12 24 24" aria-hidden="true">
        <circle r={9} />
        <circle r={9} pathLength={1} strokeDasharray={`${left / length} 1`} />
      </svg>
      <span>{t.timer[kind](subject)}</span>
      <strong>
        {preciseDuration(Math.max(100, isLimit ? length - left : left), language)}
        {isLimit && <small> / {preciseDuration(length, language, 0)}</small>}
      </strong>
    </div>
  );
}
