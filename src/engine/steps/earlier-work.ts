import type { Run } from '../class/run';
import type { EarlierWork } from '../replay/input-log';
import type { RecordedOutcome } from '../replay/outcome';
import { packLegs } from './packed-legs';

/** The earlier work of the part that begins where this run ends. */
export function workUpTo(run: Run, worldPrint: string, outcome: RecordedOutcome): EarlierWork[] {
  const { earlier = [], ...start } = run.start;
  return [...earlier, { start, release: run.legs[0]?.release, legs: packLegs(run.legs), worldPrint, outcome }];
}
