/** The tiles of a test before it has run. */

import type { Trial } from '../../lab/format/model';
import type { DerivedKind } from '../../lab/grading/promises/derived-kind';
import { inBoth, type Translated } from '../../text/translated';
import { FAULT_NAMES, NAMES } from './messages';
import { PICTURE_OF_KIND, pictureOfTrial, restoresPower } from './pictures';
import type { FaultPicture, TestTile } from './tile-view';

export type PlannedTile = Pick<TestTile, 'id' | 'picture' | 'name' | 'trials' | 'chapter'>;

/** An author's title of up to so many characters says more than the name of its fault, and still fits. */
const SHORT_TITLE = 28;
/** A longer one would be cut off. */
const LONG_TITLE = 48;
/** More tiles than this with the same neutral picture would only be a list. */
const COMMAND_TILES_MAX = 3;

/** The end of a drill's title for one of its causes, which would read like good news beside a cross. */
const REPAIRED = /( is repaired|을 고쳤습니다)$/;

/** No trial has such an id. */
export const derivedTileId = (kind: DerivedKind): string => `#${kind}`;

const nameOfFault = (picture: FaultPicture): Translated | undefined =>
  picture === 'command' || picture === 'review' ? undefined : FAULT_NAMES[picture];

/** All trials of one kind share a tile, whichever promise they were derived from. */
export function derivedTile(kind: DerivedKind, trials: readonly string[]): PlannedTile {
  const picture = PICTURE_OF_KIND[kind];
  const name = kind === 'rule-time' ? NAMES.later : (nameOfFault(picture) as Translated);

  return { id: derivedTileId(kind), picture, name, trials };
}

function kindsOf({ promise }: Trial): DerivedKind[] {
  if (!promise) return [];
  return promise.underBoth ? [...promise.under, 'pairs'] : [...promise.under];
}

function derivedTiles(trials: readonly Trial[]): PlannedTile[] {
  const promising = (kind: DerivedKind) => trials.filter((trial) => kindsOf(trial).includes(kind)).map(({ id }) => id);
  return [...new Set(trials.flatMap(kindsOf))].map((kind) => derivedTile(kind, promising(kind)));
}

function nameOf(trial: Trial, picture: FaultPicture, others: readonly PlannedTile[]): Translated {
  if (trial.weaknesses) return NAMES.weaknesses;
  if (trial.samples) return NAMES.samples;
  if (trial.stillWorks) return NAMES.earlierServices;

  const title = inBoth((language) => trial.title[language].trim().replace(/\.$/, ''));
  if (trial.disaster && title.en.length <= LONG_TITLE) return title;
  if (trial.noWorse && trial.noWorse.after.length > 0)
    return inBoth((language) => title[language].replace(REPAIRED, ''));

  const fault = picture === 'power' && restoresPower(trial) ? NAMES.briefPowerCut : nameOfFault(picture);
  const name = trial.noWorse ? NAMES.stressTest : fault;
  const isTaken = others.some((other) => other.name === name || (name === fault && other.picture === picture));

  return !name || title.en.length <= (isTaken ? LONG_TITLE : SHORT_TITLE) ? title : name;
}

/** The author's trials come first, then the faults of the promises, and the reviews last. */
export function planTiles(trials: readonly Trial[]): PlannedTile[] {
  const derived = derivedTiles(trials);
  const single = trials.filter(({ promise }) => !promise);
  const commands = single.filter((trial) => pictureOfTrial(trial) === 'command').map(({ id }) => id);
  const grouped = commands.length > COMMAND_TILES_MAX ? commands : [];

  const authored: PlannedTile[] = [];
  const reviews: PlannedTile[] = [];
  for (const trial of single) {
    const { id } = trial;
    const picture = pictureOfTrial(trial);
    if (id === grouped[0])
      authored.push({ id: '#checks', picture, name: NAMES.checks(grouped.length), trials: grouped });
    if (grouped.includes(id)) continue;

    const chapter = trial.disaster?.chapter;
    const name = nameOf(trial, picture, [...derived, ...authored]);
    (trial.weaknesses || trial.samples || trial.stillWorks ? reviews : authored).push({
      id,
      picture,
      name,
      trials: [id],
      ...(chapter && { chapter }),
    });
  }

  return [...authored, ...derived, ...reviews];
}
