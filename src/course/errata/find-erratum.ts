import { entryOf } from '../../kernel/records';
import { respell } from '../../programs/cluster/pcs/profile/respell';
import type { Failure } from '../../shell/tty';
import { Simulation } from '../../simulation/simulation';
import type { World } from '../../world/world';
import { type Erratum, type ErratumNote, filledIn, type Line, normalize, noteOf } from './erratum';

const CONDITION_LIMIT_MS = 30_000;

const COLOURS = /\x1b\[[0-9;?]*[A-Za-z]|\r/g;

/** The first erratum whose command, output and conditions all fit a failure in `world`. */
export async function findErratum(
  errata: readonly Erratum[],
  { line, machine, status, output }: Omit<Failure, 'why'>,
  world: World,
): Promise<ErratumNote | null> {
  const typed = { machine, command: line };
  const shown = output.replace(COLOURS, '');
  for (const erratum of errata) {
    const hasStatus = erratum.status === undefined ? status !== 0 || erratum.isLate : status === erratum.status;
    if (!hasStatus || !erratum.command.test(normalize(line)) || !erratum.output.test(shown)) continue;
    if (!(await allSucceed(filledIn(erratum.conditions, erratum, typed), world))) continue;
    const note = noteOf(erratum, typed);
    const fix: Line[] = [];
    for (const each of note.fix) fix.push({ ...each, command: await respell(each.command, world.tools) });
    return { ...note, fix };
  }
  return null;
}

/** Conditions run in a fork, so the student's machines never notice them. */
async function allSucceed(conditions: readonly Line[], world: World): Promise<boolean> {
  if (conditions.length === 0) return true;
  const fork = Simulation.ofFork(world);
  for (const { machine, command } of conditions) {
    if (entryOf(fork.world.machines, machine)?.power !== 'running') return false;
    if ((await fork.command(machine, command, { limit: CONDITION_LIMIT_MS })).status !== 0) return false;
  }
  return true;
}
