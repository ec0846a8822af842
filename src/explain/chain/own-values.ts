/** A cure may change a value of the student's only to suit another of its own steps, as `fstype` must suit `mkfs`. */

import { groupBy } from '../../kernel/group';
import { correctionBetween } from '../card/correction';
import { differingValues, hasValue, isTypo, programOf, renamed } from '../edits/tokens';
import { fileWrittenBy } from '../line-names';
import type { Model } from '../model/model';
import { hunksBetween } from '../repair/file-updates';
import type { Typed } from '../repair/typing';
import { fileIn } from '../work/files';
import type { Line } from '../work/line';
import { effectsOfLine } from './history';

/** The model's values by the ones that they replace. A misspelling is no choice. */
function replacementsBy({ line, before, ended }: Typed): Map<string, string> {
  const pairs = effectsOfLine(line, before, ended).flatMap(({ now, was }) => {
    const pair = typeof now === 'string' && typeof was.now === 'string' && differingValues(was.now, now);
    return pair && !isTypo(...pair) ? [pair] : [];
  });
  return new Map(pairs);
}

/** Forms of a cure that each leave one such value as it is, and use it in the other steps. */
function withAdaptedSteps(cure: readonly Typed[], { attempts }: Model): Line[][] {
  const linesWith = (value: string) => attempts.filter(({ line }) => hasValue(line.command, value));
  const replacements = new Map(cure.flatMap((typed) => [...replacementsBy(typed)]));

  return [...replacements].flatMap(([own, other]) => {
    // Of two values that must agree, either may be the wrong one.
    if ([...replacements.values()].filter((value) => value === other).length > 1) return [];

    const rest = cure.filter((typed) => !replacementsBy(typed).has(own)).map(({ line }) => line);
    const adapted = (line: Line) => ({ ...line, command: renamed(line.command, other, own) });
    const programs = rest
      .filter((line) => adapted(line).command !== line.command)
      .map(({ command }) => programOf(command));

    // If the student has given those steps the model's value too, their own lines disagree.
    const isChoice =
      linesWith(own).length > 0 && !linesWith(other).some(({ line }) => programs.includes(programOf(line.command)));
    return programs.length > 0 && isChoice ? [rest.map(adapted)] : [];
  });
}

/** The word that a step replaces in one line of a file, and with what. Empty if it does anything else. */
function rewordingBy({ line: { machine, command }, before, ended }: Typed): string {
  const path = fileWrittenBy(command);
  if (path === undefined) return '';

  const [hunk, another] = hunksBetween(fileIn(before, machine, path) ?? '', fileIn(ended, machine, path) ?? '');
  if (another || hunk?.old.length !== 1 || hunk.fresh.length !== 1) return '';

  const { from, to } = correctionBetween(hunk.old.join('').trim(), hunk.fresh.join('').trim());
  return `${from} ${to}`;
}

/** A name's definition and its use can only be left as they are together, so dropping single steps never finds that. */
function withoutRenaming(cure: readonly Typed[]): Line[][] {
  return [...groupBy(cure, rewordingBy)]
    .filter(([rewording, steps]) => rewording !== '' && new Set(steps.map(({ line }) => line.command)).size > 1)
    .map(([, steps]) => cure.filter((typed) => !steps.includes(typed)).map(({ line }) => line));
}

export const withOwnValues = (cure: readonly Typed[], model: Model): Line[][] => [
  ...withoutRenaming(cure),
  ...withAdaptedSteps(cure, model),
];
