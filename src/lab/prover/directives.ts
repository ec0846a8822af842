import { readDirective } from '../../simulation/scripts/directive';
import { SCRIPTS } from '../../simulation/scripts/mistakes';
import { ScriptError, type ScriptStep } from '../../simulation/scripts/script';
import type { Mistake } from '../../text/mistake';
import { type Features, FIRST_FORMAT } from '../format/features';
import { unknown } from '../format/mistakes';
import { machinesOf } from '../grading/actions';

/** A script may let a command fail, so a `wait#` or `fault#` that can't work would otherwise pass for one that did nothing. */
export function directiveMistakes(step: ScriptStep, features: Features, machines: readonly string[]): Mistake[] {
  if (!features.scriptDirectives) return [SCRIPTS.newerDirective(step.machine, FIRST_FORMAT.scriptDirectives)];
  try {
    const strangers = machinesOf(readDirective(step)).filter((name) => !machines.includes(name));
    return strangers.map((name) => unknown('machine', name, machines));
  } catch (error) {
    if (!(error instanceof ScriptError)) throw error;
    return [error.mistake];
  }
}
