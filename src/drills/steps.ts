import { entryOf } from '../kernel/records';
import type { ActionFile } from '../lab/format/schema';
import { filled } from '../lab/format/variables';
import { readDirective } from '../simulation/scripts/directive';
import { isDirective, parseScript } from '../simulation/scripts/script';
import type { Site } from './site';

/** The scripts of bases and causes are those of labs, with a role in place of the machine in each prompt. */

export const MACHINE_ROLES = ['a', 'b', 'c', 'nodes', 'others', 'client', 'store', 'host'];

export interface Step {
  readonly machine: string;
  readonly command: string;
}

/** Fills in the site's values and, for `{{node}}`, a machine. */
export const fill = (text: string, { values }: Site, node = ''): string =>
  filled(text, new Map([...values, ['node', node]]));

export function stepsOf(script: string, site: Site): Step[] {
  const { nodes, values } = site;
  return parseScript(script).flatMap(({ machine: role, command }) => {
    const machines = entryOf({ nodes: nodes.toSorted(), others: nodes.slice(1) }, role) ?? [values.get(role) ?? role];
    return machines.map((machine) => ({ machine, command: fill(command, site, machine) }));
  });
}

export const scriptOf = (steps: readonly Step[]): string =>
  steps.map(({ machine, command }) => `${machine}# ${command}\n`).join('');

export function actionsOf(script: string, site: Site): ActionFile[] {
  return stepsOf(script, site).map((step) => (isDirective(step) ? readDirective({ ...step, line: 1 }) : { run: step }));
}
