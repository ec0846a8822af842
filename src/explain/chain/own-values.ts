/** A cure may change a value of the student's only to suit another of its own steps, as `fstype` must suit `mkfs`. */

import { differingValues, hasValue, isTypo, programOf, renamed } from '../edits/tokens';
import type { Model } from '../model/model';
import type { Typed } from '../repair/typing';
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
export function withOwnValues(cure: readonly Typed[], { attempts }: Model): Line[][] {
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
