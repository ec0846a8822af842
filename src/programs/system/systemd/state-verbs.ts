// The verbs that print a word for each unit and answer with their exit status, from systemctl(1) and examples/outcomes.txt.
import { entryOf } from '../../../kernel/records';
import { enablementOf } from '../../../machine/enablement';
import { realUnitName } from '../../../machine/systemd/state';
import type { Machine } from '../../../world/machine';
import { failWith } from '../../kit/errors';
import { type RunVerb, unitNames } from './call';

function stateVerb(stateOf: (machine: Machine, unit: string) => string, passes: RegExp, failure: number): RunVerb {
  return async (call) => {
    const { process, options } = call;
    const units = unitNames(call);
    const states = units.map((unit) => stateOf(process.machine, unit));
    const missing = states.indexOf('not-found');
    const shown = missing < 0 ? states : states.slice(0, missing);

    if (!options.has('quiet')) await process.stdout.write(shown.map((state) => `${state}\n`).join(''));
    if (missing >= 0)
      return failWith(process, `Failed to get unit file state for ${units[missing]}: No such file or directory`);
    return states.some((state) => passes.test(state)) ? 0 : failure;
  };
}

const activityOf = (machine: Machine, unit: string) =>
  entryOf(machine.units, realUnitName(machine, unit))?.active ?? 'inactive';

/** An alias is reported as one even while the unit behind it is enabled. */
const fileStateOf = (machine: Machine, unit: string) =>
  realUnitName(machine, unit) === unit ? enablementOf(machine, unit) : 'alias';

export const isActive = stateVerb(activityOf, /^(active|reloading)$/, 3);
export const isFailed = stateVerb(activityOf, /^failed$/, 1);
export const isEnabled = stateVerb(fileStateOf, /^(alias|enabled|generated|indirect|static|transient)/, 1);
