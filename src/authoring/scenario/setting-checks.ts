/** Words and checks one setting that the repair changes. */
import type { CheckFile } from '../../lab/format/schema';
import { mibOf, SIZE_TOLERANCE, valueIn } from '../../lab/grading/state';
import { inBoth, joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import type { Change } from '../proposals/state-changes';
import { stateGoals } from '../proposals/state-goals';
import { holdsAtLeast } from './conditions';
import { DEMANDS, OUTCOMES, sentence } from './messages';

interface SettingChecks {
  readonly text: Translated;
  readonly checks: readonly CheckFile[];
}

const VOLUME_SIZE = /^volume (\S+)\/(\S+) size$/;

/** Whoever has to create or grow a volume may make it larger. */
function grownVolume({ subject, key, value }: Change, start: World): SettingChecks | undefined {
  const [, group, volume] = VOLUME_SIZE.exec(key) ?? [];
  if (group === undefined || volume === undefined) return undefined;

  const least = Math.floor(mibOf(String(value)) * (1 - SIZE_TOLERANCE));
  const earlier = valueIn(start, subject, key);
  if (value === false || (earlier !== false && least <= mibOf(String(earlier)))) return undefined;

  return {
    text: DEMANDS.holdsAtLeast(`${group}/${volume}`, String(value)),
    checks: [{ holds: holdsAtLeast(group, volume, least), otherwise: sentence(OUTCOMES.tooSmall) }],
  };
}

/** The notebook's wording refers to a task that gives the line, which a ticket doesn't. */
function lineText(alike: readonly Change[]): Translated | undefined {
  const [{ key, value }] = alike as [Change];
  const [, path, line] = /^file (\S+) line (.*)/.exec(key) ?? [];
  if (path === undefined || line === undefined) return undefined;

  const machines = alike.map(({ subject }) => subject);
  return (value === false ? DEMANDS.lacksLine : DEMANDS.hasLine)(machines, path, line);
}

/** `alike` is the same change on one or several machines. */
export function settingChecks(alike: readonly Change[], start: World): SettingChecks {
  const grown = grownVolume(alike[0] as Change, start);
  if (grown) return grown;

  const demanded = alike.map((change) => ({ ...change, kind: 'plain' as const, step: 0 }));
  const goals = stateGoals(demanded, []).map(({ goal }) => goal);
  const sentences = joined(...goals.map(({ text }) => text));

  return {
    text: lineText(alike) ?? inBoth((language) => sentences[language].replace(/\.$/, '')),
    checks: goals.flatMap(({ checks = [] }) => checks),
  };
}
