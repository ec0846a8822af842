import type { CommandResult } from '../../shell/command';
import type { Program } from '../../shell/process';
import { Simulation, withoutSessions } from '../../simulation/simulation';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { SCRIPTS } from '../format/mistakes';
import { MistakeError } from '../format/problem';
import type { ScriptStep } from '../format/script';
import { noteAnswer } from './answers';

/** Simulated time that a typed command may take. */
const STEP_LIMIT_MS = 600_000;

/** Turns of programs and events of the world that may still be spent. Counted, not timed: every computer gives the same verdict. */
export interface TurnBudget {
  turns: number;
}

/** For a script, or a trial of the exam. */
const TURNS = 30_000;
/** Programs that may run at once. */
const TASKS = 200;
/** Characters by which the machines' files may grow, and how many turns lie between two looks at that. */
const GROWTH = 64 * 2 ** 20;
const WEIGH_EVERY = 16;
/** What an empty file or a line of the journal counts for. */
const ENTRY = 256;

/** Of the `lab` command, scripts need only this. */
const lab: Program = async (process) => {
  const [verb, goal, ...words] = process.argv.slice(1);
  if (verb !== 'answer' || goal === undefined) {
    await process.stderr.write('lab: a script can only say: lab answer GOAL TEXT\n');
    return 2;
  }
  process.transact((world) => noteAnswer(world, goal, words.join(' ')));
  return 0;
};

/** A copy of a world in which what a lab says is done. Running it throws MistakeError once the allowance is spent. */
export class Sandbox extends Simulation {
  constructor(world: World, allowance: TurnBudget = { turns: TURNS }) {
    super(withoutSessions(world), { lab });
    const { runtime } = this;
    let counted = 0;
    let weighed = { world, at: 0 };
    let grown = 0;
    runtime.onTurn = () => {
      allowance.turns -= runtime.steps - counted;
      counted = runtime.steps;
      if (counted >= weighed.at + WEIGH_EVERY) {
        grown += filesGrowth(weighed.world, this.world);
        weighed = { world: this.world, at: counted };
      }
      if (grown > GROWTH) throw new MistakeError(SCRIPTS.bulky(GROWTH));
      if (allowance.turns < 0 || runtime.tasks.tasks.size > TASKS) throw new MistakeError(SCRIPTS.endless());
    };
  }

  type({
    machine,
    command,
    user,
  }: Pick<ScriptStep, 'machine' | 'command'> & { user?: string }): Promise<CommandResult> {
    return this.command(machine, command, { user, limit: STEP_LIMIT_MS });
  }

  async wait(ms: number): Promise<void> {
    await this.runtime.run(this.world.now + Math.round(ms));
  }
}

/** The first line of what a command has said. */
export const firstOutputLine = ({ stderr, stdout }: CommandResult): string =>
  (stderr || stdout).trim().split('\n', 1)[0] ?? '';

function filesGrowth(before: World, after: World): number {
  const filesOf = (machine?: Machine) => [
    machine?.root,
    machine?.links,
    machine?.mounts,
    machine?.volumes,
    machine?.log,
  ];
  return Object.entries(after.machines).reduce(
    (sum, [name, machine]) => sum + growth(filesOf(before.machines[name]), filesOf(machine)),
    0,
  );
}

/** Quick, since worlds share all that hasn't changed. */
function growth(before: unknown, after: unknown): number {
  if (typeof after === 'string') return after.length - (typeof before === 'string' ? before.length : 0);
  if (after === before || typeof after !== 'object' || after === null) return 0;
  const former = (before ?? {}) as Record<string, unknown>;
  return Object.entries(after).reduce((sum, [key, part]) => sum + growth(former[key], part), before ? 0 : ENTRY);
}
