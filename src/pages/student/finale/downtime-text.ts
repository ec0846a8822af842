import type { Language } from '../../../text/translated';
import { timeMessages } from '../../shared/time-messages';

/** To the precision that is shown. */
const roundDowntime = (ms: number): number => Math.round(ms / 100) * 100;

/** Always in seconds, so that a running counter keeps its shape and two values compare at a glance. */
export const downtimeText = (ms: number, language: Language): string =>
  `${(roundDowntime(ms) / 1000).toFixed(1)}${timeMessages[language].seconds}`;
