/** Which line changed which fact. */

import { groupBy } from '../../kernel/group';
import { weakMemoize } from '../../kernel/memoize';
import { type Effect, effectsBetween, type Fact, factOf, principal } from '../../lab/effects';
import type { Values } from '../../lab/effects/fact';
import { pcsForm } from '../../simulation/scripts/pcs-form';
import type { World } from '../../world/world';
import { fileWrittenBy } from '../line-names';
import { isCommand, isWait, type Line } from '../work/line';
import type { PlayedLine, Replay } from '../work/replay';

export interface Change {
  readonly played: PlayedLine;
  readonly effect: Effect;
}

export const idOf = ({ subject, key }: Fact): string => `${subject}\n${key}`;

/** A rule that replaces another, or each file that is relabelled, has a key of its own, but is the same change. */
export const kindOf = ({ key }: Fact): string =>
  /^(constraint|firewall|members|node fencing) /.exec(key)?.[1] ?? key.replace(/^file \S+ label$/, 'label');

export const haveSameValues = (one: Values, other: Values): boolean => one.now === other.now && one.boot === other.boot;

/** What daemons decide or record by themselves follows from a cause, and is none. */
const isOutcome = ({ key, isAutomatic }: Effect) => isAutomatic || /^service \S+ (failed|starting)$/.test(key);

/** Programs that change other machines than their own. */
const REACHES_OUT = /\b(pcs|ssh\S*|scp|rsync|virsh|crm\w*|cibadmin)\b/;
const CONFIGURES_CLUSTER =
  /^(pcs (resource (?!restart)|stonith (?!sbd)|constraint|property|node)|crm conf|crm_|cibadmin)/;

/** A line's own effects, without what daemons did meanwhile. */
export function effectsOfLine(line: Line, before: World, after: World): Effect[] {
  const configures = [line.command, pcsForm(line.command)].some((form) => CONFIGURES_CLUSTER.test(form));
  const isOwn = ({ subject, key }: Effect) => {
    if (!Object.hasOwn(after.machines, subject) || key.startsWith('node ') || !isCommand(line)) return true;
    return !configures && (subject === line.machine || REACHES_OUT.test(line.command));
  };
  return isWait(line) ? [] : effectsBetween(before, after).filter((each) => !isOutcome(each) && isOwn(each));
}

export const effectsOf = weakMemoize(({ line, hasEffect, started, after }: PlayedLine): Effect[] =>
  hasEffect ? effectsOfLine(line, started, after) : [],
);

export const mainEffectsOf = weakMemoize((played: PlayedLine): readonly Effect[] => principal(effectsOf(played)));

const WRITES_FILES = />|^(cp|mv|scp|rsync|install|curl|sed|vim?|nano|crm cor\w*) /;

/** The files to which a line has given a text, on any machine. What a package or a tool brings doesn't count. */
export function filesOf(played: PlayedLine): { machine: string; path: string; content: string }[] {
  const { command } = played.line;
  if (!fileWrittenBy(command) && !WRITES_FILES.test(command)) return [];

  return effectsOf(played).flatMap(({ subject, key, now }) => {
    const path = /^file (\S+) content$/.exec(key)?.[1];
    return path && typeof now === 'string' && !path.includes('/.ssh/') ? { machine: subject, path, content: now } : [];
  });
}

export function fileOf(played: PlayedLine): string | undefined {
  const [file, another] = filesOf(played);
  return fileWrittenBy(played.line.command) ?? (another ? undefined : file?.path);
}

/** Of a line's effects, those that are worth stating. */
export function telling(effects: readonly Effect[], line: Line): Effect[] {
  const main = principal(effects);
  // A new resource also changes its group, a property changes defaults, and a volume can't be read without its disks.
  // A volume's size is that of its file system, which misleads if the two differ.
  const roots = main.filter(({ key }) => /^(agent|property \S+|volume \S+ (disks|unused))$/.test(key));
  if (roots.length > 0 && !effects.some(({ key }) => key.startsWith('service '))) return roots;

  const others = main.filter((each) => !each.key.startsWith('file ') && !roots.includes(each));
  return others.length > 0 && fileWrittenBy(line.command) === undefined ? others : main;
}

/** Whether a world still has a value that an effect has set. */
export function isInEffect({ subject, key, now, boot, was }: Effect, world: World): boolean {
  const fact = factOf(world, subject, key);
  return (now !== was.now && fact.now === now) || (boot !== was.boot && fact.boot === boot);
}

class History {
  readonly #changes: ReadonlyMap<string, readonly Change[]>;

  constructor(work: Replay) {
    const changes = work.played.flatMap((played) => effectsOf(played).map((effect) => ({ played, effect })));
    this.#changes = groupBy(changes, ({ effect }) => idOf(effect));
  }

  /** The oldest first. */
  changesOf(fact: Fact): readonly Change[] {
    return this.#changes.get(idOf(fact)) ?? [];
  }

  /** Whether later lines have deleted all that a line made. */
  wasRemoved(played: PlayedLine): boolean {
    const made = effectsOf(played).filter(({ was, now }) => was.now === false && now !== false);
    const wasDeleted = (fact: Fact) => {
      const changes = this.changesOf(fact);
      const later = changes.slice(changes.findIndex((change) => change.played === played) + 1);
      return later.some(({ effect, played: { line } }) => !effect.now && /delete|remove|\brm\b/.test(line.command));
    };
    return made.length > 0 && made.every(wasDeleted);
  }
}

export const historyOf = weakMemoize((work: Replay) => new History(work));
