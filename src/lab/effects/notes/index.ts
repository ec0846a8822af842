/** Tells of a line's effects only what the line itself doesn't say. */
import { entryOf } from '../../../kernel/records';
import type { Translated } from '../../../text/translated';
import type { World } from '../../../world/world';
import { type Effect, topicOf } from '../fact';
import { pathIn } from '../files';
import { isWarning, principal } from '../principal';
import { type Clause, clausesOf, placeOf } from '../wording/describe';
import { isCommentEdit } from '../wording/edit';
import { hasLifetime, isReloaded } from '../wording/lifetime';
import { asCode } from '../wording/statement';
import { localNotes } from './local';
import { NOT_STARTED, SAVED } from './messages';

/**
 * - `ineffective`: it has failed, is ignored, or needs another step.
 * - `unstarted`: a cluster that so far exists only in files.
 * - `unsettled`: it is lost at a reboot, or not yet in effect.
 * - `loaded`, `saved`: an earlier line's change is no longer unsettled.
 * - `implied`: it follows without being spelled out, as the ban does from "avoids".
 * - `stated`: the line says it.
 */
type Kind = 'ineffective' | 'unstarted' | 'unsettled' | 'loaded' | 'saved' | 'implied' | 'stated';

const INCOMPLETE = /^(saveconfig|volume \S+ unused)$/;
const IMPLIED = /^(constraint (location|order|colocation) .*|mount .* hides|power boots)$/;

function kindOf(effect: Effect, world: World): Kind {
  const { subject, key, now, boot, was } = effect;
  if (isWarning(effect) || isCommentEdit(effect) || (now && INCOMPLETE.test(key))) return 'ineffective';
  if (now && IMPLIED.test(key)) return 'implied';
  if (key === 'setting corosync nodelist' && !was.boot && !entryOf(world.machines, subject)?.corosync)
    return 'unstarted';

  if (boot === undefined || !hasLifetime(key)) return 'stated';
  if (now !== boot) return 'unsettled';
  if (was.boot === undefined || was.now === was.boot || !isReloaded(key)) return 'stated';
  // A file that agrees with its daemon again has been repaired or reverted, not saved.
  if (now === was.now) return topicOf(key) === 'setting' ? 'stated' : 'saved';
  return 'loaded';
}

/** The machines on which an effect is the start of a service or resource. */
function startedOn({ subject, key, now, was }: Effect): string[] {
  if (!now || now === was.now) return [];
  if (key === 'runs on')
    return String(now)
      .split(', ')
      .filter((machine) => !String(was.now).split(', ').includes(machine));
  return /^service .* running$/.test(key) ? [subject] : [];
}

const summary = ([first, ...rest]: readonly Effect[], text: Translated): Clause[] =>
  first ? [{ place: placeOf([first, ...rest]), text, isWarning: false }] : [];

/** `world` is the one at the line's end. The most telling note comes first, and backticks mark values. */
export function notesOn(effects: readonly Effect[], world: World, line = ''): Clause[] {
  const byKind = Map.groupBy(principal(effects), (effect) => kindOf(effect, world));
  const ofKinds = (...kinds: Kind[]) => kinds.flatMap((kind) => byKind.get(kind) ?? []);
  const saved = clausesOf(ofKinds('saved'), asCode);

  // A service that starts writes files of its own, and would do so on any node. One that the line names is the line's.
  const starting = effects.flatMap(startedOn);
  const own = ofKinds('unsettled', 'stated').filter(
    ({ subject, key }) => topicOf(key) !== 'file' || !starting.includes(subject) || line.includes(pathIn(key)),
  );

  return [
    ...clausesOf(ofKinds('ineffective'), asCode),
    ...summary(ofKinds('unstarted'), NOT_STARTED),
    ...clausesOf(ofKinds('unsettled', 'loaded', 'implied'), asCode),
    ...(saved.length > 1 ? summary(ofKinds('saved'), SAVED) : saved),
    ...localNotes(own, world),
  ];
}
