import { noteText } from '../analysis/rehearsal-notes';
import { Simulation } from '../simulation/simulation';
import type { Language } from '../text/translated';
import type { World } from '../world/world';
import { abortable, pauseFor, unlessAborted } from './abort';
import type * as Api from './api';
import {
  ABORT_OPTIONS,
  CONTENT,
  CREATE_OPTIONS,
  checkArgument,
  checkOptions,
  OBJECT,
  PATH,
  RUN_OPTIONS,
  SECONDS,
  STATUS_OPTIONS,
  STRESS_OPTIONS,
  TEXT,
  WRITE_FILE_OPTIONS,
} from './arguments';
import { ClusterError } from './cluster-error';
import { runCommand } from './command';
import { readMachineFile, writeMachineFile } from './files';
import { worldFrom } from './start';
import { sourceOf } from './start/source';

/** api.ts documents the methods. */
export class Cluster implements Api.Cluster {
  readonly notes: readonly string[];
  readonly #language: Language;
  #simulation: Simulation;
  /** Settles when all calls so far have ended. */
  #queue: Promise<unknown> = Promise.resolve();

  /** Only our own code can make a simulation, so the package's users can't reach the world. */
  constructor(simulation: Simulation, language: Language = 'en') {
    if (!(simulation instanceof Simulation))
      throw new ClusterError('invalid-input', 'use await Cluster.create(…) instead of new Cluster(…)');

    this.notes = simulation.world.rehearsal?.notes.map((note) => noteText(note)[language]) ?? [];
    this.#language = language;
    this.#simulation = simulation.headless();
  }

  static async create(options: Api.CreateOptions = {}): Promise<Cluster> {
    checkOptions(options, CREATE_OPTIONS);
    const source = sourceOf(options);

    const world = await abortable(() => worldFrom(source, options), options.signal);
    return new Cluster(new Simulation(world), options.language);
  }

  async fork(): Promise<Cluster> {
    return new Cluster(new Simulation(await this.#snapshot()), this.#language);
  }

  async run(machine: string, command: string, options: Api.RunOptions = {}): Promise<Api.RunResult> {
    checkArgument('command', command, TEXT);
    checkOptions(options, RUN_OPTIONS);

    return this.#advance(
      (simulation) => runCommand(simulation, machine, command, options, this.#language),
      options.signal,
    );
  }

  async wait(seconds: number, options: Api.AbortOptions = {}): Promise<void> {
    checkArgument('seconds', seconds, SECONDS);
    checkOptions(options, ABORT_OPTIONS);

    await this.#advance(({ runtime, world }) => runtime.run(world.now + Math.round(seconds * 1000)), options.signal);
  }

  async readFile(machine: string, path: string): Promise<string> {
    checkArgument('path', path, PATH);

    return this.#enqueue(({ world }) => readMachineFile(world, machine, path));
  }

  async writeFile(
    machine: string,
    path: string,
    content: string | Uint8Array,
    options: Api.WriteFileOptions = {},
  ): Promise<void> {
    checkArgument('path', path, PATH);
    checkArgument('content', content, CONTENT);
    checkOptions(options, WRITE_FILE_OPTIONS);

    await this.#enqueue(({ runtime }) => writeMachineFile(runtime, machine, path, content, options));
  }

  async inject(fault: Api.Fault): Promise<void> {
    await this.#enqueue(async ({ runtime }) => (await import('./faults')).inject(runtime, fault));
  }

  clearFaults(): Promise<void> {
    return this.inject({ kind: 'heal' });
  }

  async status(options: Api.StatusOptions = {}): Promise<Api.Status> {
    checkOptions(options, STATUS_OPTIONS);

    const world = await this.#snapshot();
    return (await import('./status')).statusOf(world, options);
  }

  async judge(promise: Api.ClusterPromise, options: Api.AbortOptions = {}): Promise<Api.Judgement> {
    checkArgument('promise', promise, OBJECT);
    checkOptions(options, ABORT_OPTIONS);

    const world = await this.#snapshot(options.signal);
    const { judge } = await import('./judge');
    return abortable(() => judge(world, promise, this.#language, pauseFor(options.signal)), options.signal);
  }

  async stress(options: Api.StressOptions = {}): Promise<Api.StressReport> {
    checkOptions(options, STRESS_OPTIONS);

    const world = await this.#snapshot(options.signal);
    const { stress } = await import('./stress');
    return abortable(() => stress(world, options, this.#language), options.signal);
  }

  async save(): Promise<Uint8Array> {
    const world = await this.#snapshot();
    return (await import('../engine/persistence/world-file')).packWorld(world);
  }

  #snapshot(signal?: AbortSignal): Promise<World> {
    return this.#enqueue((simulation) => simulation.closed(), signal);
  }

  /** Two calls that ran the clock at once would make the outcome depend on real time. */
  #enqueue<Result>(call: (simulation: Simulation) => Result | Promise<Result>, signal?: AbortSignal): Promise<Result> {
    const earlier = this.#queue;
    const result = unlessAborted(earlier, signal).then(() => call(this.#simulation));

    this.#queue = Promise.allSettled([earlier, result]).then(() => {});
    return result;
  }

  /** Real time decides how far an aborted call has come, so it is undone. */
  #advance<Result>(call: (simulation: Simulation) => Promise<Result>, signal?: AbortSignal): Promise<Result> {
    return this.#enqueue(async (simulation) => {
      const before = simulation.world;
      simulation.runtime.pause = pauseFor(signal);

      try {
        return await call(simulation);
      } catch (error) {
        if (signal?.aborted) this.#simulation = Simulation.ofFork(before).headless();
        throw error;
      }
    }, signal);
  }
}
