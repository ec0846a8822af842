import { SEED, valuesIn } from '../../../authoring/lab-yaml';
import { DRAFT_ID, gradableLab, setupOnlyLab } from '../../../authoring/partial-lab';
import { atRest } from '../../../authoring/run-step';
import type { Cluster, Part } from '../../../authoring/scenario/model';
import { realWallClock } from '../../../engine/clock/wall-clock';
import { Engine, type EngineOptions } from '../../../engine/engine';
import { EngineHost } from '../../../engine/host';
import { portOf } from '../../../engine/labs/lab-registry';
import { memoryStore } from '../../../engine/persistence/stores';
import type { LabPort, LabSummary } from '../../../engine/ports';
import type { FaultRequest, FromEngine, ToEngine } from '../../../engine/protocol';
import { simulations } from '../../../engine/simulations';
import { sameExceptTime } from '../../../engine/timeline/checkpoints';
import { entryOf } from '../../../kernel/records';
import { LoadedLab } from '../../../lab/catalogue';
import type { LabFiles } from '../../../lab/format/files';
import type { Lab } from '../../../lab/format/model';
import { LabError } from '../../../lab/format/problem';
import { readLab } from '../../../lab/format/read-lab';
import { filled, type Values } from '../../../lab/format/variables';
import { play } from '../../../lab/prover/play';
import { labWorld } from '../../../lab/worlds/lab-world';
import { expandRanges, parseScript, ScriptError } from '../../../simulation/scripts/script';
import { Simulation } from '../../../simulation/simulation';
import type { Mistake } from '../../../text/mistake';
import type { Language } from '../../../text/translated';
import type { World } from '../../../world/world';
import { builtIn, findBuiltInLab } from '../built-in';
import type { Vocabulary } from '../editor/completion';
import { type RecordedStep, Recorder } from './recorder';
import { type Recordings, type Replays, replayPart, replayParts } from './scenario-replay';
import { evaluate, type GoalTest, type Test, testGoals, type Value } from './tester';
import { vocabularyOf } from './vocabulary';

/** Re-test at least this often in simulated ms, because time alone can change a verdict. */
const RETEST_MS = 5_000;

/** The state of the sandbox world relative to the draft. */
export interface DraftStatus {
  /** The draft's start state has changed since this world was built. */
  readonly outdated: boolean;
  /** The draft's goals are valid and can be graded. */
  readonly readable: boolean;
}

/**
 * The engine in which a draft is tried out: the student's engine, with the draft as its only lab and in-memory storage.
 */
export class Sandbox {
  readonly host: EngineHost;
  readonly #engine: Engine;
  readonly #labs = { labs: [] as LabSummary[], load: async () => this.#port as LabPort };
  #files: LabFiles = {};
  #values: Values = new Map();
  #lab: Lab | null = null;
  /** The port of the most recent valid draft. */
  #port: LabPort | null = null;
  #start: { readonly setup: string; readonly world: World } | null = null;
  #recorder: Recorder | null = null;
  /** Ends the call that reports the recording's changes. */
  #stopFollowing = () => {};
  #tested: { readonly lab: Lab; readonly world: World; readonly goals: Promise<GoalTest[]> } | null = null;

  constructor(send: (message: FromEngine) => void) {
    const options: EngineOptions = {
      factory: simulations,
      labs: this.#labs,
      store: memoryStore(),
      hasOneCluster: true,
      wallClock: realWallClock(),
      world: 'empty',
      seed: () => SEED,
      emit: (notice) => send({ notice }),
    };
    const begin = () => this.begin(null);
    const recorder = () => this.#recorder;
    const attachRecorder = () => this.#attachRecorder();

    const engine = new (class extends Engine {
      override install(...args: Parameters<Engine['install']>) {
        super.install(...args);
        attachRecorder();
      }

      /** The base class caches a lab's start world, but a draft's start changes as it is edited. */
      override async reset() {
        await begin();
      }

      override async fault(request: FaultRequest) {
        if (this.timeline.shown) await this.fork();

        const before = this.world;
        const problem = await super.fault(request);
        if (problem === null) for (const part of request.parts ?? [request]) recorder()?.recordFault(part, before);
        return problem;
      }
    })(options);
    this.#engine = engine;

    this.host = new (class extends EngineHost {
      override async receive(message: ToEngine) {
        if (!('request' in message && message.request === 'file.upload')) return super.receive(message);

        const before = engine.world;
        await super.receive(message);
        recorder()?.recordUpload(before, engine.world);
      }
    })(engine, options, send);
  }

  #attachRecorder(): void {
    const { simulation } = this.#engine;
    if (simulation instanceof Simulation) this.#recorder?.listen(simulation);
  }

  /** Updates the draft. The world keeps running and is graded against the new goals. */
  async updateDraft(files: LabFiles): Promise<DraftStatus> {
    const lab = gradableLab(files);
    [this.#files, this.#values, this.#lab] = [files, valuesIn(files['lab.yaml']), lab];
    this.#labs.labs = lab ? [{ id: DRAFT_ID, title: lab.title, world: lab.world, prepared: true }] : [];
    this.#engine.labSession.close();
    if (lab) this.#port = portOf(new LoadedLab(lab, builtIn));
    if (lab && this.#engine.lab === DRAFT_ID) await this.#engine.labSession.open(DRAFT_ID);
    return { outdated: this.#start?.setup !== JSON.stringify(setupOnlyLab(files)), readable: lab !== null };
  }

  /** Loads the draft's start world and optionally runs one of its scripts. Returns the error if that fails. */
  async begin(script: string | null): Promise<Mistake | null> {
    const files = setupOnlyLab(this.#files);
    const setup = JSON.stringify(files);
    try {
      const bare = readLab(null, files);
      const start = this.#start?.setup === setup ? this.#start.world : await labWorld(bare, SEED, findBuiltInLab);
      const steps =
        script === null || script === 'before.sh'
          ? []
          : parseScript(filled(entryOf(this.#files, script) ?? '', this.#values));
      const played = (
        await play(this.#lab ?? bare, start, expandRanges(steps, new Set(Object.keys(start.machines))))
      ).at(-1) as World;
      this.#start = { setup, world: start };
      await this.load(played);
      return null;
    } catch (error) {
      if (error instanceof ScriptError) return error.mistake;
      if (!(error instanceof LabError)) throw error;
      return error.problems[0] ?? null;
    }
  }

  async load(world: World): Promise<void> {
    this.stopRecording();
    await this.#engine.replace(world, 'reset');
  }

  /** Loads the cluster as a part of a scenario has left it so far, and records what follows. */
  async recordPart(cluster: Cluster, recordings: Recordings, part: Part): Promise<void> {
    // The lab's locks are meant for students.
    const { lab: _lab, ...world } = (await replayPart(cluster, recordings, part)).world;
    const start = await atRest(world);
    await this.load(start);
    this.#recorder = new Recorder(start);
    this.#attachRecorder();
  }

  /** Reports all recorded steps after each change, and resolves when the recording stops. */
  followRecording(tell: (steps: readonly RecordedStep[]) => void): Promise<void> {
    const recorder = this.#recorder;
    if (!recorder) return Promise.resolve();

    recorder.onChange = () => tell(recorder.steps);
    return new Promise((resolve) => {
      this.#stopFollowing = resolve;
    });
  }

  stopRecording(): void {
    if (this.#recorder) this.#recorder.onChange = () => {};
    this.#recorder = null;
    this.#stopFollowing();
  }

  replayParts(cluster: Cluster, recordings: Recordings): Promise<Replays> {
    return replayParts(cluster, recordings);
  }

  async test(expression: string): Promise<Test> {
    const [lab, { world }] = [this.#lab, this.#engine];
    const testedWorld = this.#tested?.lab === lab ? this.#tested.world : null;
    if (
      !testedWorld ||
      testedWorld.lab !== world.lab ||
      world.now > testedWorld.now + RETEST_MS ||
      !sameExceptTime(testedWorld, world)
    )
      this.#tested = lab && { lab, world, goals: testGoals(lab, world) };
    return {
      goals: (await this.#tested?.goals) ?? [],
      value: expression.trim() === '' ? null : this.evaluate(expression),
    };
  }

  evaluate(expression: string): Value {
    return evaluate(filled(expression, this.#values), this.#engine.world);
  }

  vocabulary(language: Language): Vocabulary {
    return {
      ...vocabularyOf(this.#engine.world, language),
      labs: builtIn.labs.map(({ id }) => id),
      variables: [...this.#values.keys()],
    };
  }
}
