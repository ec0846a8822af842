import { entryOf } from '../../kernel/records';
import type { CommandResult } from '../../shell/command';
import type { Program } from '../../shell/process';
import { MistakeError } from '../../text/mistake';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { recordAnswer } from '../answers';
import { Simulation, withoutSessions } from '../simulation';
import { SCRIPTS } from './mistakes';
import { isDirective, ScriptError, type ScriptStep } from './script';

/** Simulated time limit of one command. */
export const STEP_LIMIT_MS = 600_000;

/** The status of a command whose machine went down. */
const KILLED = 137;
/** The time that a rebooted node gets to rejoin its cluster. */
const REJOIN_MS = 30_000;

/** Remaining process turns and kernel events. Work is counted, not timed, so every computer gives the same verdict. */
export interface TurnBudget {
  turns: number;
}

/** The default budget of a script or an exam trial. */
export const TURNS_MAX = 30_000;
/** The most tasks that may run at once. */
export const TASKS_MAX = 200;
/** The most characters by which files may grow, and the number of turns between two checks of that limit. */
export const GROWTH_MAX = 64 * 2 ** 20;
const GROWTH_CHECK_TURNS = 16;
/** The size charged for each new entry, such as an empty file or a journal line. */
const ENTRY_SIZE = 256;

/** The only part of the `lab` command that scripts need. */
const lab: Program = async (process) => {
  const [verb, goal, ...words] = process.argv.slice(1);
  if (verb !== 'answer' || goal === undefined) {
    await process.stderr.write('lab: a script can only say: lab answer GOAL TEXT\n');
    return 2;
  }
  process.transact((world) => recordAnswer(world, { id: goal }, words.join(' ')));
  return 0;
};

/**
 * Runs a lab's scripts, probes and faults on a copy of a world. Labs are untrusted, so it throws MistakeError on
 * exceeding a limit.
 */
export class Sandbox extends Simulation {
  constructor(world: World, budget: TurnBudget = { turns: TURNS_MAX }) {
    super(withoutSessions(world), { lab });
    const { runtime } = this.writingThrough();
    let counted = 0;
    let measured = { world, at: 0 };
    let grown = 0;
    runtime.onTurn = () => {
      budget.turns -= runtime.steps - counted;
      counted = runtime.steps;
      if (counted >= measured.at + GROWTH_CHECK_TURNS) {
        grown += filesGrowth(measured.world, this.world);
        measured = { world: this.world, at: counted };
      }
      if (grown > GROWTH_MAX) throw new MistakeError(SCRIPTS.bulky(GROWTH_MAX));
      if (budget.turns < 0 || runtime.tasks.tasks.size > TASKS_MAX) throw new MistakeError(SCRIPTS.endless());
    };
  }

  type({
    machine,
    command,
    user,
  }: Pick<ScriptStep, 'machine' | 'command'> & { user?: string }): Promise<CommandResult> {
    return this.command(machine, command, { user, limit: STEP_LIMIT_MS });
  }

  /** Types a step of a script. One that shuts down its own machine succeeds, and after a reboot waits for the machine. */
  async step(step: Pick<ScriptStep, 'machine' | 'command' | 'user'>): Promise<CommandResult> {
    const before = this.world;
    if (isDirective(step, Object.keys(before.machines))) return this.#direct(step);
    const result = await this.type(step);
    const isOwnShutdown = this.world.history.some(
      ({ id, kind, machine }) => id >= before.sequence && kind === 'power.shutdown' && machine === step.machine,
    );
    if (result.status !== KILLED || !isOwnShutdown) return result;
    await this.waitForReboots(before, [step.machine]);
    return { ...result, status: 0 };
  }

  /** Unlike a command, a directive may not fail: a fault that never happened would test nothing. Its code is loaded late. */
  async #direct(step: Pick<ScriptStep, 'machine' | 'command'>): Promise<CommandResult> {
    const { readDirective } = await import('./directive');
    const { performDirective } = await import('./perform-directive');
    try {
      const problem = await performDirective(this, readDirective({ ...step, line: 1 }));
      if (problem !== null) throw new MistakeError(SCRIPTS.impossible(problem));
      return { status: 0, stdout: '', stderr: '' };
    } catch (error) {
      if (!(error instanceof ScriptError)) throw error;
      throw new MistakeError(error.mistake);
    }
  }

  /** Waits for the machines that began to reboot after the world `before`, and gives them time to rejoin their cluster. */
  async waitForReboots(before: World, names = Object.keys(before.machines)): Promise<void> {
    const isRebooting = (name: string) => {
      const { power, shutdown } = entryOf(this.world.machines, name) ?? {};
      return entryOf(before.machines, name)?.power === 'running' && (power === 'booting' || shutdown === 'reboot');
    };
    if (!names.some(isRebooting)) return;
    await this.runtime.run(this.world.now + STEP_LIMIT_MS, () => !names.some(isRebooting));
    await this.wait(REJOIN_MS);
  }

  async wait(ms: number): Promise<void> {
    await this.runtime.run(this.world.now + Math.round(ms));
  }
}

/** Warnings, and what systemctl reports before it starts or stops a unit. */
const NOTICE = /^\s*(deprecation )?warning:|^Created symlink |^Removed "?\//i;
/** pcs and curl report their progress before these. */
const ERROR = /^Error: .*|curl: \(\d+\).*/m;

/** The first line of a command's stderr, or else of its stdout. Leading notices are skipped, as they would hide the error. */
export function firstOutputLine({ stderr, stdout }: CommandResult): string {
  const error = ERROR.exec(stderr)?.[0];
  if (error) return error;

  const lines = (stderr || stdout).trim().split('\n');
  return lines.find((line) => line.trim() !== '' && !NOTICE.test(line))?.trimStart() ?? lines[0] ?? '';
}

function filesGrowth(before: World, after: World): number {
  let sum = 0;
  for (const now of Object.values(after.machines)) {
    const then = entryOf(before.machines, now.name);
    if (then === now) continue;
    for (const part of ['root', 'links', 'mounts', 'volumes'] as const) sum += growth(then?.[part], now[part]);
    sum += journalGrowth(then?.log ?? [], now.log);
  }
  return sum;
}

/** Entries never change, so a journal that was only appended to needs no comparing. */
function journalGrowth(before: Machine['log'], after: Machine['log']): number {
  const isAppended = before.at(-1) === after[before.length - 1];
  return isAppended ? growth([], after.slice(before.length)) : growth(before, after);
}

/** Fast, because unchanged parts are shared and skipped by identity. */
function growth(before: unknown, after: unknown): number {
  if (typeof after === 'string') return after.length - (typeof before === 'string' ? before.length : 0);
  if (after === before || typeof after !== 'object' || after === null) return 0;
  const previous = (before ?? {}) as Record<string, unknown>;
  let sum = before ? 0 : ENTRY_SIZE;
  if (Array.isArray(after)) {
    for (let at = 0; at < after.length; at++) if (after[at] !== previous[at]) sum += growth(previous[at], after[at]);
  } else {
    const parts = after as Record<string, unknown>;
    for (const key in parts)
      if (entryOf(parts, key) !== entryOf(previous, key)) sum += growth(entryOf(previous, key), entryOf(parts, key));
  }
  return sum;
}
