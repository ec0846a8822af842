import { injectFault } from '../../faults/inject';
import { isTerminalLocked } from '../../kernel/locks';
import { entryOf } from '../../kernel/records';
import type { LabHost } from '../../lab/lab-command';
import type { Outcome, Visit } from '../../programs/network/browser/page';
import type { Language } from '../../text/translated';
import type { World } from '../../world/world';
import { RunLoop } from '../clock/run-loop';
import type { Engine } from '../engine';
import type { SimulationPort } from '../ports';
import type { FaultRequest } from '../protocol';
import { Terminals } from '../terminals/terminals';
import type { Transfer, Upload } from '../terminals/transfer-types';
import { TimelineBranch } from '../timeline/branch';
import { Checkpoints } from '../timeline/checkpoints';
import { checkpointOnChange } from '../timeline/command-steps';
import { faultLabel } from '../timeline/fault-label';
import type { PlaybackView } from '../view';
import type { Playback } from './playback';
import type { Recording } from './recording';
import { withResumedLogs } from './resumed-logs';

const nothing = () => {};

/** The `lab` command is refused in a copy, or answers could be tried out there for free. */
const noLab = (language: Language): LabHost => ({
  language,
  refusal: {
    ko: 'lab: 테스트 복사본에서는 사용할 수 없습니다. 먼저 내 클러스터로 돌아가십시오.\n',
    en: "lab: not available in the test's copy; go back to your cluster first\n",
  },
  labs: [],
  open: null,
  grade: async () => [],
  hint: async () => null,
  start: nothing,
  reset: nothing,
});

/** A trial's customers don't go on ordering, so they would seem to wait for ever. */
const withoutWaiting = (world: World): World =>
  world.shop ? { ...world, shop: { ...world.shop, waitingSince: null } } : world;

/** The end of a recording, running on with terminals and undo steps of its own. Nothing done in it is recorded, graded or saved. */
export class DebugCopy implements Playback {
  readonly clock: RunLoop;
  readonly terminals: Terminals;
  readonly #run: (world: World) => SimulationPort;
  readonly #checkpoints = new Checkpoints();
  readonly #recording: Recording;
  readonly #lacksLogs: true | undefined;
  #simulation: SimulationPort;
  #branch = new TimelineBranch();
  #isClosed = false;

  constructor(engine: Engine, recording: Recording) {
    const { factory, wallClock, emit } = engine.options;
    this.#recording = recording;
    this.#run = (world) => factory.run(world, noLab(engine.language));
    const end = factory.without(recording.worldAt(recording.length));
    this.#lacksLogs = end.discardsLogs;
    this.#simulation = this.#run(withResumedLogs(withoutWaiting(end)));
    this.#branch.follow(this.#simulation.runtime);
    this.terminals = new Terminals(emit);
    this.clock = new RunLoop({
      wallClock,
      terminals: this.terminals,
      simulation: () => this.#simulation,
      isFrozen: () => false,
      hasPendingView: () => false,
      beforeRun: nothing,
      afterSlice: () => this.terminals.flush(this.world),
      onIdle: () => this.#checkpoints.trim(),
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
    return {
      ...name,
      elapsed: this.world.now - moments[0].now,
      over: true,
      isDebugging: true,
      lacksLogs: this.#lacksLogs,
      undo: this.#checkpoints.newest?.label,
      redo: this.#checkpoints.next?.label,
    };
  }

  *leadingTo(shown: World): Generator<World> {
    yield* this.#branch.leadingTo(shown);
    yield* this.#recording.moments.toReversed();
  }

  /** Runs an action between two turns of the copy. */
  act<R>(action: () => R | Promise<R>): Promise<R> {
    return this.clock.betweenTurns(() => {
      this.clock.wake();
      return action();
    });
  }

  openTerminal(terminal: number, machine: string, columns: number, rows: number): void {
    if (this.#isRunning(machine) && !isTerminalLocked(this.world, machine))
      this.terminals.open(this.#simulation, terminal, machine, columns, rows);
  }

  input(terminal: number, data: string): void {
    if (this.terminals.startsCommand(terminal, data)) checkpointOnChange(this.#simulation.runtime, this.#checkpoints);
    this.terminals.input(terminal, data);
  }

  inject(request: FaultRequest): Promise<string | null> {
    return this.act(() => {
      for (const [at, part] of (request.parts ?? [request]).entries()) {
        const before = this.world;
        const problem = this.#simulation.runtime.transact((world) => injectFault(world, part));
        if (problem !== null) return problem;

        if (at === 0) this.#checkpoints.push(faultLabel(request), before);
      }
      return null;
    });
  }

  async visit(visit: Visit | null): Promise<Outcome | null> {
    const { visitWhile } = await import('../terminals/page-loads');
    return this.act(() => {
      const simulation = this.#simulation;
      if (visit?.form !== undefined) this.#checkpoints.push(`${visit.machine}: POST ${visit.url}`, this.world);
      return visitWhile(simulation, visit, () => !this.#isClosed && this.#simulation === simulation);
    });
  }

  async upload(terminal: number, file: Upload): Promise<Transfer> {
    const { upload } = await import('../terminals/transfers');
    return this.act(() => {
      const shell = this.terminals.portOf(terminal)?.shell;
      return upload(this.#simulation.runtime, shell, file, () =>
        this.#checkpoints.push(`${shell?.machineName}: upload ${file.name}`, this.world),
      );
    });
  }

  undo(): Promise<string | null> {
    return this.act(() => {
      const step = this.#checkpoints.undo({ world: this.world });
      if (!step) return null;
      this.#rewind(step.world, this.#branch.until(step.world));
      return step.label;
    });
  }

  redo(): Promise<string | null> {
    return this.act(() => {
      const redone = this.#checkpoints.redo();
      if (!redone) return null;
      this.#rewind(redone.to.world, this.#branch.until(redone.step.world));
      return redone.step.label;
    });
  }

  #rewind(world: World, branch: TimelineBranch): void {
    this.terminals.carryOver(this.world, world, () => this.terminals.dropAll('replaced'));
    this.#simulation = this.#run(this.#simulation.rewindTo(world).world);
    this.#branch = branch;
    this.#branch.follow(this.#simulation.runtime);
    this.clock.rebase();
  }

  close(): void {
    this.#isClosed = true;
    void this.clock.stop();
  }

  #isRunning(machine: string): boolean {
    return entryOf(this.world.machines, machine)?.power === 'running';
  }
}
