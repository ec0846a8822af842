import { readDirective } from '../../simulation/scripts/directive';
import { ScriptError, type ScriptStep } from '../../simulation/scripts/script';
import type { Mistake } from '../../text/mistake';
import { unknown } from '../format/mistakes';
import { machinesOf } from '../grading/actions';

/** A script may let a command fail, so a `wait#` or `fault#` that can't work would otherwise pass for one that did nothing. */
export function directiveMistakes(step: ScriptStep, machines: readonly string[]): Mistake[] {
  try {
    const strangers = machinesOf(readDirective(step)).filter((name) => !machines.includes(name));
    return strangers.map((name) => unknown('machine', name, machines));
  } catch (error) {
    if (!(error instanceof ScriptError)) throw error;
    return [error.mistake];
  }
}
