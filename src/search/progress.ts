/** What the page and the command line say while a search runs. */
import type { Translated } from '../text/translated';
import type { Coverage } from './finding';
import type { Harm } from './harm';
import { harmText, pairTitle } from './messages';
import type { Pair } from './schedule';

/** A harm that a schedule did. It is not a finding until it has been played again without merging. */
export interface Sighting {
  readonly pair: Pair;
  readonly harm: Harm;
}

export interface SearchActivity {
  /** The pair that was handed to a worker last. */
  readonly trying: Pair;
  /** The first of each kind of harm, in the order in which they were seen. */
  readonly sightings: readonly Sighting[];
}

/** The first schedules include the start of the workers, and say little about the rest. */
const SAMPLE_MIN = 50;

/** The time for the remaining schedules at the pace so far. Trying cures comes on top of it. */
export function minutesLeft({ schedules, budget }: Pick<Coverage, 'schedules' | 'budget'>, elapsedMs: number) {
  if (schedules < SAMPLE_MIN) return undefined;
  return Math.ceil((elapsedMs * (budget - schedules)) / schedules / 60_000);
}

export function activityText({ trying }: SearchActivity, minutes: number | undefined): Translated {
  const { ko, en } = pairTitle(trying);
  if (minutes === undefined) return { ko: `시험 중: ${ko}`, en: `Trying: ${en}` };
  return { ko: `약 ${minutes}분 남음. 시험 중: ${ko}`, en: `About ${minutes} min left. Trying: ${en}` };
}

export function sightingText({ pair, harm }: Sighting): Translated {
  const title = pairTitle(pair);
  const text = harmText(harm);
  return { ko: `확인 전: ${text.ko} (${title.ko})`, en: `Not yet confirmed: ${text.en} (${title.en})` };
}
