import { entryOf } from '../../../kernel/records';
import type { Bar } from '../../../views/account/lanes/lane-view';
import type { Millis } from '../../../world/time';
import type { LaneMessages } from './messages';

/** To a tenth of a second, unless it is a round setting such as 3.65 s. */
export function lengthText(length: Millis, t: LaneMessages, isSetting = false): string {
  const step = (isSetting && length % 10 === 0) || length < 100 ? 10 : 100;
  return t.seconds((Math.round(length / step) * step) / 1000);
}

export function barName({ kind, subject }: Bar, t: LaneMessages): string {
  if (kind === 'harm') return entryOf(t.harm, subject ?? '') ?? '';
  if (kind === 'serving') return subject ? t.on(subject) : t.serving;

  return t.bar[kind];
}

/** A timeout has the length that was set. An outage or a pause has the length that it took, once that is known. */
export function barText(bar: Bar, t: LaneMessages): string {
  const { kind, from, to, timeout, isOpen, isPartial } = bar;
  const name = barName(bar, t);
  if (timeout) return t.timed(name, lengthText(timeout.until - timeout.since, t, true));

  return (kind === 'down' || kind === 'paused') && !isOpen && !isPartial
    ? t.timed(name, lengthText(to - from, t))
    : name;
}

/** Services share a lane, so an outage's tooltip says whose it is. */
export function barTooltip(bar: Bar, t: LaneMessages): string {
  const text = barText(bar, t);
  return bar.kind === 'down' && bar.subject ? `${bar.subject}: ${text}` : text;
}
