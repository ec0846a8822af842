import { withIntendedFailure } from '../../../authoring/guess/failing-failover';
import { SEED, valuesIn } from '../../../authoring/lab-yaml';
import { DRAFT_ID, gradableLab, setupOnlyLab } from '../../../authoring/partial-lab';
import type { Proposed } from '../../../authoring/proposals/proposal';
import { propose } from '../../../authoring/proposals/propose';
import { recordedFaults } from '../../../authoring/recorded-faults';
import { stepsOf } from '../../../authoring/script-text';
import { realWallClock } from '../../../engine/clock/wall-clock';
import { Engine, type EngineOptions } from '../../../engine/engine';
import { EngineHost } from '../../../engine/host';
import { portOf } from '../../../engine/labs/lab-registry';
import { readStoredWork, recoverWork } from '../../../engine/persistence/saved-work';
import { indexedDbStore, memoryStore } from '../../../engine/persistence/stores';
import { packWorld } from '../../../engine/persistence/world-file';
import type { LabPort, LabSummary } from '../../../engine/ports';
import type { FaultRequest, FromEngine } from '../../../engine/protocol';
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
import { withoutTypedHistory } from '../../../lab/worlds/typed-history';
import { expandRanges, parseScript, ScriptError } from '../../../simulation/scripts/script';
import { Simulation } from '../../../simulation/simulation';
import type { Mistake } from '../../../text/mistake';
import type { Language } from '../../../text/translated';
import type { World } from '../../../world/world';
import { builtIn, findBuiltInLab } from '../built-in';
import type { Vocabulary } from '../editor/completion';
import { Recorder } from './recorder';
import { recordingToScript } from './recording-to-script';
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
  /** The world that `begin` last loaded. */
  #loaded: World | null = null;
  #recorder: Recorder | null = null;
  #tested: { readonly lab: Lab; readonly world: World; readonly goals: Promise<GoalTest[]> } | null = null;

  constructor(send: (message: FromEngine) => void) {
    const options: EngineOptions = {
      factory: { ...simulations, run: (world, lab) => this.#attachRecorder(simulations.run(world, lab)) },
      labs: this.#labs,
      store: memoryStore(),
      wallClock: realWallClock(),
      world: 'empty',
      seed: () => SEED,
      emit: (notice) => send({ notice }),
    };
    const begin = () => this.begin(null);
    const onFault = (fault: FaultRequest, before: World) => this.#recorder?.recordFault(fault, before);
    this.#engine = new (class extends Engine {
      /** The base class caches a lab's start world, but a draft's start changes as it is edited. */
      override async reset() {
        await begin();
      }

      override async fault(request: FaultRequest) {
        if (this.timeline.shown) await this.fork();

        const before = this.world;
        const problem = await super.fault(request);
        if (problem === null) onFault(request, before);
        return problem;
      }
    })(options);
    this.host = new EngineHost(this.#engine, options, send);
  }

  #attachRecorder<Running>(simulation: Running): Running {
    if (simulation instanceof Simulation) this.#recorder?.listen(simulation);
    return simulation;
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
      this.#loaded = (
        await play(this.#lab ?? bare, start, expandRanges(steps, new Set(Object.keys(start.machines))))
      ).at(-1) as World;
      this.#start = { setup, world: start };
      await this.#engine.replace(this.#loaded, 'reset');
      return null;
    } catch (error) {
      if (error instanceof ScriptError) return error.mistake;
      if (!(error instanceof LabError)) throw error;
      return error.problems[0] ?? null;
    }
  }

  record(): void {
    this.#recorder = new Recorder(this.#loaded ?? this.#engine.world);
    this.#attachRecorder(this.#engine.simulation);
  }

  async recordIn(world: World): Promise<void> {
    this.#loaded = world;
    await this.#engine.replace(world, 'reset');
    this.record();
  }

  /** The commands that have been recorded so far, as a script. */
  async recorded(language: Language, isSolution = false): Promise<string> {
    return this.#recorder ? recordingToScript(this.#recorder.start, this.#recorder.steps, language, isSolution) : '';
  }

  /** Stops recording and returns the recorded commands as a script. */
  async stop(language: Language, isSolution: boolean): Promise<string> {
    const script = await this.recorded(language, isSolution);
    this.#recorder?.stop();
    this.#recorder = null;
    return script;
  }

  /** Proposes goals for what the solution does and the draft doesn't check yet. */
  async propose(): Promise<Proposed | null> {
    if (!this.#start) return null;
    const { world } = this.#start;
    const script = filled(this.#files['solution.sh'] ?? '', this.#values);
    const steps = expandRanges(stepsOf(script), new Set(Object.keys(world.machines)));
    return propose(withIntendedFailure(this.#files), world, steps, undefined, recordedFaults(script));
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

  /** Packs a world for use as a lab's start: the sandbox's, or the one saved by the student page (opened read-only). */
  async pack(source: 'student' | 'sandbox'): Promise<{ bytes: Uint8Array; machines: string[] } | null> {
    const saved = source === 'student' ? recoverWork(await readStoredWork(indexedDbStore()), simulations) : undefined;
    if (saved === null) return null;
    const { lab: _lab, ...world } = saved === undefined ? this.#engine.simulation.closed() : saved.world;
    const guests = Object.values(world.machines).flatMap(({ name, kind }) => (kind === 'guest' ? name : []));
    return {
      bytes: packWorld(withoutTypedHistory(world)),
      machines: guests.length > 0 ? guests : Object.keys(world.machines),
    };
  }
}
