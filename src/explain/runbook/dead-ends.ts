/**
 * Finds the lines that failed, only looked or were undone. That the lab passes without a line is no reason to leave it out: the grader
 * doesn't need an `umount` or a standby, but a real cluster does.
 */
import { type Effect, effectsBetween, principal } from '../../lab/effects';
import type { World } from '../../world/world';
import { verbOf } from '../words/tokens';
import { isAnswer, isCommand, isWait, type Line } from '../work/line';
import type { PlayedLine, Replay } from '../work/replay';
import type { Place } from './placement';

/** They change nothing, but the next line depends on them. */
const WAITS = /\b(sleep|wait|until)\b/;

/** Facts that many unrelated lines change in passing. */
const BOOKKEEPING = /^(saveconfig|file \/var\/log\/|file \/etc\/target\/)/;

/** Nobody makes these as a precaution, unlike a backup, a mount, a snapshot or a constraint. */
const BUILDING_BLOCK = /^(agent$|(backstore|target|user|group|alert|acl) )/;
const DEAD_END_LINES_MAX = 12;

export interface Change {
  readonly line: Line;
  readonly effects: readonly Effect[];
}

export const idOf = ({ subject, key }: Effect): string => `${subject}\n${key}`;

/** Without what daemons change by themselves. */
export const configuredBetween = (before: World, after: World): Effect[] =>
  effectsBetween(before, after).filter(({ isAutomatic, key }) => !isAutomatic && !BOOKKEEPING.test(key));

export function changesOf(replay: Replay): Change[] {
  return replay.played.flatMap(({ line, hasEffect, after }, at) =>
    hasEffect && !isWait(line) && !isAnswer(line) ? { line, effects: configuredBetween(replay.before(at), after) } : [],
  );
}

const isSameCommand = (one: Line, other: Line) => one.machine === other.machine && one.command === other.command;

/** A failure that the lab's text provokes is a step, unless the text only quotes its error or a retry succeeds. */
function hasFailed({ line, status }: PlayedLine, later: readonly PlayedLine[], place?: Place): boolean {
  if (status === 0) return false;
  if (!place?.isTaught || place.block?.showsError) return true;
  return later.some((retry) => retry.status === 0 && isSameCommand(retry.line, line));
}

function isIdle({ line, status, stdout, stderr }: PlayedLine, later: readonly PlayedLine[]): boolean {
  if (status !== 0) return true;

  const end = later.findIndex((each) => !each.line.needsPrevious);
  const isCondition = later.slice(0, end < 0 ? undefined : end).some(({ hasEffect }) => hasEffect);
  // A silent line, such as `sync` or `partprobe`, is no look, and may matter on real machines.
  return !isCondition && !WAITS.test(line.command) && stdout + stderr !== '';
}

/** The lines that failed or only looked. */
export function fruitlessLines({ played }: Replay, places: readonly Place[]): Line[] {
  return played.flatMap((each, at) => {
    const { line, hasEffect } = each;
    if (!isCommand(line) || isWait(line) || isAnswer(line)) return [];

    const later = played.slice(at + 1);
    return (hasEffect ? hasFailed(each, later, places[at]) : isIdle(each, later)) ? line : [];
  });
}

const creates = ({ effects }: Change) => effects.length > 0 && effects.every(({ was }) => was.now === false);

const touches = ({ effects }: Change, ids: ReadonlySet<string>) => effects.some((effect) => ids.has(idOf(effect)));

/** Whether every fact that the changes touch ends as it began. */
function cancelOut(changes: readonly Change[]): boolean {
  const effects = changes.flatMap((change) => change.effects);
  const last = new Map(effects.map((effect) => [idOf(effect), effect]));
  const first = new Map(effects.toReversed().map((effect) => [idOf(effect), effect.was]));

  return [...last].every(([id, { now, boot }]) => {
    const was = first.get(id);
    return now === was?.now && (boot || false) === (was.boot || false);
  });
}

/** Something was made and removed, with no other work in between. Around other work, it would be a precaution. */
function madeAndRemoved(first: Change, later: readonly Change[]): Change[] {
  const run = [first];

  for (const change of creates(first) ? later : []) {
    // It did something that no fact shows, such as a restart.
    if (change.effects.length === 0 || change.effects.some(({ key }) => key.startsWith('power'))) break;

    const made = new Set(run.flatMap(({ effects }) => effects.map(idOf)));
    if (!creates(change) && !touches(change, made)) break;

    run.push(change);
    if (cancelOut(run)) return run;
  }

  return [];
}

/** Something was made and removed, and then made again for good. */
function madeAgain(first: Change, later: readonly Change[]): Change[] {
  const ids = new Set(first.effects.map(idOf));
  const [removal, again, ...others] = later.filter((change) => touches(change, ids));
  if (!removal || !again || !creates(first) || !cancelOut([first, removal])) return [];

  const lasts = !others.some((other) => cancelOut([again, other]));
  const isCorrected =
    again.line.command !== first.line.command && verbOf(again.line.command) === verbOf(first.line.command);
  return lasts && isCorrected ? [first, removal] : [];
}

/** A later line of the same kind gave a fact a third value. */
function overwritten(first: Change, later: readonly Change[]): Change[] {
  const ids = new Set(first.effects.map(idOf));
  const next = later.find((change) => touches(change, ids));
  if (!next || verbOf(next.line.command) !== verbOf(first.line.command)) return [];

  const isReplaced = (effect: Effect) => {
    const other = next.effects.find((each) => idOf(each) === idOf(effect));
    if (!other || other.now === effect.was.now) return false;

    // Unset, `true`, other work and then `false` is a precaution too, and so is any temporary edit of a file.
    const mayRestore = effect.was.now === false || other.now === false || effect.key.startsWith('file ');
    return next === later[0] || !mayRestore;
  };
  return first.effects.some(isReplaced) ? [first] : [];
}

/** A building block was made and later removed. What was attached to it, and what it left behind, go with it. */
function abandoned(first: Change, later: readonly Change[]): Change[] {
  const isBlock = ({ key, was, isDetail }: Effect) => !isDetail && was.now === false && BUILDING_BLOCK.test(key);
  if (!first.effects.some(isBlock)) return [];

  const all = [first, ...later];
  const group = new Set([first]);

  // The loop also visits what it adds.
  for (const change of group)
    for (const effect of change.effects.filter(({ now, was, isDetail }) => !isDetail && (!now || !was.now))) {
      const history = all.filter((each) => touches(each, new Set([idOf(effect)])));
      const counterpart = history[history.indexOf(change) + (effect.now ? 1 : -1)];
      if (!counterpart || group.size > DEAD_END_LINES_MAX) return [];

      group.add(counterpart);
    }

  return [...group];
}

/** Whether later lines put back everything that this one changed. */
export function isReversed(line: Line, changes: readonly Change[]): boolean {
  const at = changes.findIndex((change) => change.line === line);
  const own = principal(changes[at]?.effects ?? []).filter(({ now, was }) => now !== was.now);
  const later = changes.slice(at + 1).flatMap(({ effects }) => effects);

  const isPutBack = (effect: Effect) =>
    later.some((each) => idOf(each) === idOf(effect) && each.now === effect.was.now);
  return own.length > 0 && own.every(isPutBack);
}

/** A line with those that undid it, or nothing. */
export function undoneWith(line: Line, changes: readonly Change[]): Line[] {
  const at = changes.findIndex((change) => change.line === line);
  const first = changes[at];
  if (!first) return [];

  const groups = [madeAndRemoved, madeAgain, abandoned, overwritten].map((find) => find(first, changes.slice(at + 1)));
  return groups.find(({ length }) => length > 0)?.map((change) => change.line) ?? [];
}
