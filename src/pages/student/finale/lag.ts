import type { TrialDowntime } from '../../../engine/ports';
import { roundDowntime } from './downtime-text';

/** The moment at which a fault happens to strike accounts for differences up to this, in ms. */
const TOLERANCE_MS = 2_000;

/** For each test in which clients waited longer than with the author's solution, the difference of the figures shown. */
export const lagsOf = (rows: readonly Pick<TrialDowntime, 'downtime' | 'author'>[]): number[] =>
  rows
    .flatMap(({ downtime, author }) => (author ? roundDowntime(downtime.ms) - roundDowntime(author.ms) : []))
    .filter((lag) => lag > TOLERANCE_MS);
