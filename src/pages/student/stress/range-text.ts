import type { Outage } from '../../../analysis/stress/run';
import type { Language } from '../../../text/translated';
import { durationText } from '../../shared/time-text';

/** One duration if the shortest and the longest read the same. */
export const rangeText = ({ bestMs, worstMs }: Pick<Outage, 'bestMs' | 'worstMs'>, language: Language): string =>
  [...new Set([bestMs, worstMs].map((ms) => durationText(Math.max(ms, 1000), language)))].join('–');
