/** A scenario's cluster before the damage, after it, and after the repair. */
import { memoize } from '../../kernel/memoize';
import { LabError } from '../../lab/format/problem';
import { readLab } from '../../lab/format/read-lab';
import { labWorld } from '../../lab/worlds/lab-world';
import { SCRIPTS } from '../../simulation/scripts/mistakes';
import { firstOutputLine } from '../../simulation/scripts/sandbox';
import { expandRanges } from '../../simulation/scripts/script';
import type { World } from '../../world/world';
import { attemptOf, type Solution } from '../chooser/attempt';
import { SEED } from '../lab-yaml';
import { setupOnlyLab } from '../partial-lab';
import { stepsOf, stepText } from '../script-text';
import { filesOf } from './files';
import type { LineProblem, Scenario, Side } from './model';

/** A line of the cluster or the damage fails, so there is no start. */
export class LineError extends Error {
  override readonly name = 'LineError';

  constructor(readonly problem: LineProblem) {
    super(`${problem.line}: ${problem.message.en}`);
  }
}

const WORLDS_KEPT = 4;

const startIn = memoize((setup: string) => {
  const lab = readLab(null, JSON.parse(setup));
  return labWorld(lab, SEED, async () => lab);
}, WORLDS_KEPT);

async function startOf(scenario: Scenario): Promise<World> {
  const files = scenario.files ?? filesOf(scenario);
  try {
    return await startIn(JSON.stringify(setupOnlyLab(files)));
  } catch (error) {
    const problem = error instanceof LabError && error.problems[0];
    if (!problem) throw error;

    const isScript = problem.file === 'before.sh';
    const step = isScript && stepsOf(files['before.sh'] ?? '').find(({ line }) => line === problem.line);
    const isDamage = isScript && problem.line > (scenario.cluster.lines ?? '').split('\n').length;
    const line = step ? stepText(step) : scenario.cluster.world;
    throw new LineError({ part: isDamage ? 'damage' : 'cluster', line, message: problem.message });
  }
}

export interface Repair extends Solution {
  /** The lines that fail. The others are played all the same. */
  readonly problems: readonly LineProblem[];
}

async function playRepair(start: World, script: string): Promise<Repair> {
  const steps = expandRanges(stepsOf(script), new Set(Object.keys(start.machines)));
  const problems: LineProblem[] = [];

  const attempt = await attemptOf([start], steps, (step, outcome) => {
    const { message } = SCRIPTS.failed(step.command, outcome.status, firstOutputLine(outcome));
    problems.push({ part: 'repair', line: stepText(step), message });
  });
  return { ...attempt, steps, problems };
}

const repairs = new WeakMap<World, { readonly script: string; readonly repair: Promise<Repair> }>();

/** Throws LineError. */
export async function repairOf(scenario: Scenario): Promise<Repair> {
  const start = await startOf(scenario);
  const known = repairs.get(start);
  if (known?.script === scenario.repair) return known.repair;

  const repair = playRepair(start, scenario.repair);
  repairs.set(start, { script: scenario.repair, repair });
  return repair;
}

/** Throws LineError. */
export async function worldOf(scenario: Scenario, state: 'healthy' | Side): Promise<World> {
  if (state === 'repaired') return (await repairOf(scenario)).end;

  return startOf(state === 'healthy' ? { ...scenario, damage: '', ...(scenario.puzzle && { tests: '' }) } : scenario);
}
