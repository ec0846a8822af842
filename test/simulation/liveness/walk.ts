/** Plays the moves of a walk, ends all faults, and demands that everything returns. */
import { injectFault } from '../../../src/faults/inject';
import { weakMemoize } from '../../../src/kernel/memoize';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';
import type { Command, Step } from '../driver';
import { censusDifferences, censusOf } from './census';
import { membersOf } from './inventory';
import type { Move } from './moves';
import { ProgressChecker } from './progress';
import { checkReopening } from './reopening';
import { repairsFor } from './repairs';
import { Violation } from './violation';

export interface Failure {
  readonly rule: string;
  readonly error: Error;
  /** The moves that were begun. */
  readonly moves: readonly Move[];
  /** All that was played, repairs included. */
  readonly steps: readonly Step[];
  /** The world in which the rule was broken. */
  readonly world: World;
}

const CHECK_EVERY_MS = 5000;
/** Seconds between an administrator's looks. Together they outlast the half hour that systemd gives Pacemaker to stop. */
const REPAIR_PAUSES = [45, 45, 45, 45, 90, 90, 180, 400, 1000, 90, 90, 90];

const healthyCensus = weakMemoize((start: World) => censusOf(start, membersOf(start)));

class Walk {
  readonly steps: Step[] = [];
  readonly simulation: Simulation;
  readonly #progress = new ProgressChecker();

  constructor(readonly start: World) {
    this.simulation = new Simulation(start);
  }

  /** Returns whether the step succeeded. One that was impossible is left out of the transcript. */
  async play(step: Step): Promise<boolean> {
    const { runtime, world } = this.simulation;
    if ('cmd' in step && world.machines[step.node]?.power !== 'running') return false;
    this.steps.push(step);

    if ('cmd' in step) {
      const { status } = await this.simulation.command(step.node, step.cmd, { limit: step.limit && step.limit * 1000 });
      return status === 0;
    }
    if ('fault' in step) {
      const problem = runtime.transact((draft) => injectFault(draft, step.fault));
      if (problem) this.steps.pop();
      return !problem;
    }

    const end = world.now + step.wait * 1000;
    do {
      await runtime.run(Math.min(end, runtime.world.now + CHECK_EVERY_MS));
      this.#progress.check(runtime.world);
    } while (runtime.world.now < end);
    return true;
  }

  async recover(undos: readonly Command[]): Promise<void> {
    const members = membersOf(this.start);
    const healthy = await healthyCensus(this.start);
    const pending = new Map(undos.map((undo) => [undo.node + undo.cmd, undo]));
    let differences: string[] = [];

    for (const wait of REPAIR_PAUSES) {
      for (const step of repairsFor(this.simulation.world, members)) await this.play(step);
      // A node that joins later may bring a newer configuration, in which the change is still made.
      const isWhole = members.every(({ machine, node }) => !node || this.#hasJoined(machine));
      for (const [key, undo] of pending)
        if (this.#hasJoined(undo.node) && (await this.play(undo)) && isWhole) pending.delete(key);
      await this.play({ wait });

      differences = censusDifferences(healthy, await censusOf(this.simulation.world, members));
      if (differences.length === 0) return;
    }
    throw new Violation('everything returns', ['compared with the start,', ...differences].join('\n'));
  }

  #hasJoined(machine: string): boolean {
    return Boolean(this.simulation.world.machines[machine]?.pacemaker?.controller.dc);
  }
}

/** An internal error of the simulator is a failure too. */
export async function failureOf(start: World, moves: readonly Move[]): Promise<Failure | undefined> {
  const walk = new Walk(start);
  const begun: Move[] = [];
  try {
    for (const move of moves) {
      begun.push(move);
      await walk.play(move.step);
      await walk.play({ wait: move.pause });
    }

    await walk.play({ fault: { kind: 'heal' } });
    await checkReopening(walk.simulation.closed());
    await walk.play({ wait: 30 });
    await walk.recover(moves.flatMap(({ undo }) => undo ?? []));
    return undefined;
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return {
      rule: error instanceof Violation ? error.rule : 'no internal error',
      error,
      moves: begun,
      steps: walk.steps,
      world: walk.simulation.world,
    };
  }
}
