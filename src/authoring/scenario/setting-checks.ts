/** Words and checks the settings that a damage or a repair changes. */
import type { CheckFile } from '../../lab/format/schema';
import { mibOf, SIZE_TOLERANCE, selectorIn, valueIn } from '../../lab/grading/state';
import { inBoth, joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { uniqueId } from '../lab-yaml';
import type { Change } from '../proposals/state-changes';
import { stateGoals } from '../proposals/state-goals';
import { haveQuorumOption, holdsAtLeast } from './conditions';
import { DEMANDS, MESSAGES, OUTCOMES, sentence } from './messages';
import type { Demand, Row } from './model';

interface SettingChecks {
  readonly text: Translated;
  readonly checks: readonly CheckFile[];
}

const VOLUME_SIZE = /^volume (\S+)\/(\S+) size$/;
const QUORUM_OPTION =
  /^setting corosync quorum\.(auto_tie_breaker|last_man_standing|two_node|wait_for_all)( permanent)?$/;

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

/** One option implies another, as `two_node` does `wait_for_all`, so corosync is asked what is in force. */
function quorumOption(alike: readonly Change[]): SettingChecks | undefined {
  const [{ key, value }] = alike as [Change];
  const option = QUORUM_OPTION.exec(key)?.[1];
  if (option === undefined || value !== '1') return undefined;

  const machines = alike.map(({ subject }) => subject);
  return {
    text: DEMANDS.quorumOption(option),
    checks: [{ holds: haveQuorumOption(machines, option), otherwise: MESSAGES.notSo }],
  };
}

/** An exercise's wording refers to a task that gives the line, which a ticket doesn't. */
function lineText(alike: readonly Change[]): Translated | undefined {
  const [{ key, value }] = alike as [Change];
  const [, path, line] = /^file (\S+) line (.*)/.exec(key) ?? [];
  if (path === undefined || line === undefined) return undefined;

  const machines = alike.map(({ subject }) => subject);
  return (value === false ? DEMANDS.lacksLine : DEMANDS.hasLine)(machines, path, line);
}

/** Each group is one setting, on one or several machines. */
export const bySetting = (changes: readonly Change[]): Change[][] => [
  ...Map.groupBy(changes, ({ subject, key }) => `${selectorIn(subject) ?? ''} ${key}`).values(),
];

/** Those that say something new, each with an id of its own. */
export function distinct(demands: readonly Demand[]): Demand[] {
  const kept: Demand[] = [];
  for (const demand of demands) {
    if (demand.text.en === '' || kept.some(({ text }) => text.en === demand.text.en)) continue;

    const taken = kept.map(({ id }) => id);
    kept.push({ ...demand, id: uniqueId(demand.id, taken) });
  }
  return kept;
}

/** A row about settings, which differ only if it says how they were `before`. Undefined without demands. */
export function rowOf(
  about: Pick<Row, 'id' | 'name' | 'demands' | 'past'>,
  after: Translated,
  before?: Translated,
): Row | undefined {
  if (about.demands.length === 0) return undefined;

  const repaired = { isGood: true, text: after };
  const broken = before ? { isGood: false, text: before } : repaired;
  return { ...about, group: before ? 'differs' : 'kept', picture: 'review', broken, repaired };
}

/** `alike` is the same change on one or several machines. */
export function settingChecks(alike: readonly Change[], start: World): SettingChecks {
  const special = grownVolume(alike[0] as Change, start) ?? quorumOption(alike);
  if (special) return special;

  const demanded = alike.map((change) => ({ ...change, kind: 'plain' as const, step: 0 }));
  const goals = stateGoals(demanded, []).map(({ goal }) => goal);
  const sentences = joined(...goals.map(({ text }) => text));

  return {
    text: lineText(alike) ?? inBoth((language) => sentences[language].replace(/\.$/, '')),
    checks: goals.flatMap(({ checks = [] }) => checks),
  };
}
