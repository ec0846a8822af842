/** Types commands in a copy of the student's world. */

import { usesCrm } from '../../analysis/diagnosis/cause';
import { weakMemoize } from '../../kernel/memoize';
import type { Lab } from '../../lab/format/model';
import { latchGoals } from '../../lab/grading/settle';
import { crmForms } from '../../machine/packages/debian/crm-commands';
import { respell } from '../../programs/cluster/pcs/profile/respell';
import type { World } from '../../world/world';
import { isSamePlace } from '../edits/likeness';
import { experiment } from '../work/experiment';
import { isWait, type Line, withSetup } from '../work/line';
import { LineSandbox } from '../work/line-sandbox';

/** The time that a student takes between two commands. */
const PAUSE_MS = 5_000;

/** A command of a repair. */
export interface Typed {
  readonly line: Line;
  readonly before: World;
  /** The world in which it has just ended, before the cluster reacts. */
  readonly ended: World;
  /** The world in which the next command is typed. */
  readonly world: World;
}

/** Commands that make sense only together, such as a firewall rule and its reload. */
export type Step = readonly Line[];

export const lineOn = (machine: string, command: string): Line => ({
  machine,
  user: 'root',
  command,
  source: { number: 0, machine, text: command },
});

type Outcome = Pick<Typed, 'ended' | 'world'> | null;

/** Shortening a repair tries many lists that begin alike. */
const outcomes = weakMemoize((_world: World) => new Map<string, Promise<Outcome>>());

async function run(lab: Lab, world: World, line: Line): Promise<Outcome> {
  const sandbox = new LineSandbox(world);
  return experiment(null, async () => {
    const { status, hasEffect } = await sandbox.run(line);
    if (status !== 0 || !(hasEffect || isWait(line))) return null;

    const ended = sandbox.world;
    await sandbox.wait(PAUSE_MS);
    await latchGoals(lab, sandbox);
    return { ended, world: sandbox.world };
  });
}

/** For crm, only the spelling changes, so that the line can still be read as a pcs command. */
async function formsOf(written: Line, world: World): Promise<Line[]> {
  const command = await respell(written.command, world.tools);
  const line = command === written.command ? written : { ...written, command };
  if (!/\bpcs /.test(command) || line.spelling?.of === command || !usesCrm(world, line.machine)) return [line];

  return [...crmForms(command).map((typed) => ({ ...line, spelling: { typed, of: command } })), line];
}

/** The lines that did something. Those that fail or change nothing are forgotten, with their world. */
export async function typeLines(lab: Lab, start: World, lines: readonly Line[]): Promise<Typed[]> {
  const typed: Typed[] = [];
  for (const written of lines) {
    const before = typed.at(-1)?.world ?? start;

    for (const line of await formsOf(written, before)) {
      const key = JSON.stringify([line.machine, line.user, withSetup(line), line.keys]);
      const pending = outcomes(before).get(key) ?? run(lab, before, line);
      outcomes(before).set(key, pending);

      const outcome = await pending;
      if (!outcome) continue;

      typed.push({ line, before, ...outcome });
      break;
    }
  }
  return typed;
}

/** The first and the last command of a procedure. A part of one may pass a check, and leave the job half done. */
const PROCEDURES: readonly (readonly [first: RegExp, last: RegExp])[] = [
  [/^mount /, /^umount /],
  [/^pcs cluster stop\b/, /^pcs cluster start\b/],
  [/^pcs node standby\b/, /^pcs node unstandby\b/],
  [/^systemctl start /, /^systemctl stop /],
];
const FIREWALL = /^firewall-cmd /;

export function stepsOf(lines: readonly Line[]): Step[] {
  const steps: Step[] = [];
  for (const line of lines) {
    const beginsWith = (pattern: RegExp, [first]: Step = []) =>
      first && isSamePlace(first, line) && pattern.test(first.command);
    const [opening] = PROCEDURES.find(([, last]) => last.test(line.command)) ?? [];
    let from = opening ? steps.findLastIndex((step) => beginsWith(opening, step)) : -1;
    if (FIREWALL.test(line.command) && beginsWith(FIREWALL, steps.at(-1))) from = steps.length - 1;

    const earlier = from < 0 ? [] : steps.splice(from).flat();
    steps.push([...earlier, line]);
  }
  return steps;
}
