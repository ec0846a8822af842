import type { Fault } from '../../faults/fault';
import { injectFault } from '../../faults/inject';
import { entryOf } from '../../kernel/records';
import type { LabHost } from '../../lab/lab-command';
import { isTerminalLocked } from '../../simulation/locks';
import type { Language } from '../../text/translated';
import type { World } from '../../world/world';
import { RunLoop } from '../clock/run-loop';
import type { Engine } from '../engine';
import type { SimulationPort } from '../ports';
import { Terminals } from '../terminals/terminals';
import { TimelineBranch } from '../timeline/branch';
import type { PlaybackView } from '../views/view';
import type { Playback } from './playback';
import type { Recording } from './recording';

const nothing = () => {};

/** The `lab` command finds no lab in a copy, or answers could be tried out there for free. */
const noLab = (language: Language): LabHost => ({
  language,
  labs: [],
  open: null,
  grade: async () => [],
  hint: async () => null,
  start: nothing,
  reset: nothing,
});

/** The end of a recording, running on with terminals of its own. Nothing done in it is logged, graded or saved. */
export class DebugCopy implements Playback {
  readonly clock: RunLoop;
  readonly terminals: Terminals;
  readonly #simulation: SimulationPort;
  readonly #recording: Recording;
  readonly #branch = new TimelineBranch();

  constructor(engine: Engine, recording: Recording) {
    const { factory, wallClock, emit } = engine.options;
    this.#recording = recording;
    this.#simulation = factory.run(factory.without(recording.worldAt(recording.length)), noLab(engine.language));
    this.#branch.follow(this.#simulation.runtime);
    this.terminals = new Terminals(emit);
    this.clock = new RunLoop({
      wallClock,
      terminals: this.terminals,
      simulation: () => this.#simulation,
      isFrozen: () => false,
      hasPendingView: () => false,
      beforeRun: nothing,
      afterSlice: () => this.terminals.flush((machine) => this.#isRunning(machine)),
      onIdle: nothing,
      housekeeping: () => engine.wake(),
      onError: (error) => engine.reportFailure(error),
    });
    this.clock.rebase();
    this.clock.start();
  }

  get world(): World {
    return this.#simulation.runtime.world;
  }

  get view(): PlaybackView {
    const { name, moments } = this.#recording;
    return { ...name, elapsed: this.world.now - moments[0].now, over: true, isDebugging: true };
  }

  *leadingTo(shown: World): Generator<World> {
    yield* this.#branch.leadingTo(shown);
    yield* this.#recording.moments.toReversed();
  }

  /** Runs an action between two turns of the copy. */
  act<R>(action: () => R): Promise<R> {
    return this.clock.betweenTurns(() => {
      this.clock.wake();
      return action();
    });
  }

  openTerminal(terminal: number, machine: string, columns: number, rows: number): void {
    if (this.#isRunning(machine) && !isTerminalLocked(this.world, machine))
      this.terminals.open(this.#simulation, terminal, machine, columns, rows);
  }

  inject(fault: Fault): Promise<string | null> {
    return this.act(() => this.#simulation.runtime.transact((world) => injectFault(world, fault)));
  }

  close(): void {
    void this.clock.stop();
  }

  #isRunning(machine: string): boolean {
    return entryOf(this.world.machines, machine)?.power === 'running';
  }
}
