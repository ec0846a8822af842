import { realWallClock } from '../../../engine/clock/wall-clock';
import { Engine, type EngineOptions } from '../../../engine/engine';
import { EngineHost } from '../../../engine/host';
import { portOf } from '../../../engine/labs/lab-registry';
import { indexedDbStore, memoryStore } from '../../../engine/persistence/stores';
import { packWorld } from '../../../engine/persistence/world-file';
import type { LabPort, LabSummary, Language } from '../../../engine/ports';
import type { FromEngine } from '../../../engine/protocol';
import { simulations } from '../../../engine/simulations';
import { sameExceptTime } from '../../../engine/timeline/checkpoints';
import { LoadedLab } from '../../../lab/catalogue';
import type { LabFiles } from '../../../lab/format/files';
import type { Lab } from '../../../lab/format/model';
import { LabError, type Mistake } from '../../../lab/format/problem';
import { readLab } from '../../../lab/format/read-lab';
import { parseScript, ScriptError } from '../../../lab/format/script';
import { filled, type Values } from '../../../lab/format/variables';
import { play } from '../../../lab/prover/prover';
import { labWorld } from '../../../lab/worlds/lab-world';
import { Simulation } from '../../../simulation/simulation';
import type { World } from '../../../world/world';
import { builtIn, find } from '../built-in';
import type { Vocabulary } from '../editor/completion';
import { SEED, valuesIn } from '../lab-yaml';
import { type Step, stepsOf } from '../script-text';
import { type Proposal, propose } from './proposals';
import { Recorder } from './recorder';
import { rehearse } from './rehearsal';
import { DRAFT, gradable, stageOf } from './stage';
import { evaluate, type GoalTest, type Test, testGoals, type Value } from './tester';
import { vocabularyOf } from './vocabulary';

/** Time alone may change a verdict. */
const RETEST_MS = 5_000;

/** How the world stands to the draft. */
export interface Standing {
  /** The draft begins otherwise than this world did. */
  readonly outdated: boolean;
  /** The draft's goals can be judged. */
  readonly readable: boolean;
}

export interface Proposed {
  readonly proposals: readonly Proposal[];
  /** The solution that they count their steps in. */
  readonly steps: readonly Step[];
}

/** Where a draft is tried: the student's engine, with the draft as its only lab and a store that forgets. */
export class Bench {
  readonly host: EngineHost;
  readonly #engine: Engine;
  readonly #labs = { labs: [] as LabSummary[], load: async () => this.#port as LabPort };
  #files: LabFiles = {};
  #values: Values = new Map();
  #lab: Lab | null = null;
  /** Of the latest draft that could be read. */
  #port: LabPort | null = null;
  #start: { readonly stage: string; readonly world: World } | null = null;
  /** What `begin` has put in place. */
  #begun: World | null = null;
  #recorder: Recorder | null = null;
  #tested: { readonly lab: Lab; readonly world: World; readonly goals: Promise<GoalTest[]> } | null = null;

  constructor(send: (message: FromEngine) => void) {
    const options: EngineOptions = {
      factory: { ...simulations, run: (world, lab) => this.#overheard(simulations.run(world, lab)) },
      labs: this.#labs,
      store: memoryStore(),
      wallClock: realWallClock(),
      world: 'empty',
      seed: () => SEED,
      emit: (notice) => send({ notice }),
    };
    const begin = () => this.begin(null);
    this.#engine = new (class extends Engine {
      /** An engine makes a lab's start once; a draft's changes. */
      override async reset() {
        await begin();
      }
    })(options);
    this.host = new EngineHost(this.#engine, options, send);
  }

  #overheard<Running>(simulation: Running): Running {
    if (simulation instanceof Simulation) this.#recorder?.listen(simulation);
    return simulation;
  }

  /** The draft as it is now. The world goes on, and is judged by the new goals. */
  async follow(files: LabFiles): Promise<Standing> {
    const lab = gradable(files);
    [this.#files, this.#values, this.#lab] = [files, valuesIn(files['lab.yaml']), lab];
    this.#labs.labs = lab ? [{ id: DRAFT, title: lab.title, world: lab.world, prepared: true }] : [];
    this.#engine.labSession.close();
    if (lab) this.#port = portOf(new LoadedLab(lab, builtIn));
    if (lab && this.#engine.lab === DRAFT) await this.#engine.labSession.open(DRAFT);
    return { outdated: this.#start?.stage !== JSON.stringify(stageOf(files)), readable: lab !== null };
  }

  /** Puts the draft's start in place, or the end of one of its scripts. Gives what stands in the way of that. */
  async begin(script: string | null): Promise<Mistake | null> {
    const files = stageOf(this.#files);
    const stage = JSON.stringify(files);
    try {
      const bare = readLab(null, files);
      const start = this.#start?.stage === stage ? this.#start.world : await labWorld(bare, SEED, find);
      const steps =
        script === null || script === 'before.sh' ? [] : parseScript(filled(this.#files[script] ?? '', this.#values));
      this.#begun = (await play(this.#lab ?? bare, start, steps)).at(-1) as World;
      this.#start = { stage, world: start };
      await this.#engine.replace(this.#begun, 'reset');
      return null;
    } catch (error) {
      if (error instanceof ScriptError) return error.mistake;
      if (!(error instanceof LabError)) throw error;
      return error.problems[0] ?? null;
    }
  }

  record(): void {
    this.#recorder = new Recorder(this.#begun ?? this.#engine.world);
    this.#overheard(this.#engine.simulation);
  }

  /** Gives what was recorded, as lines of a script. */
  async stop(language: Language): Promise<string> {
    const recorder = this.#recorder;
    const script = recorder ? await rehearse(recorder.start, recorder.takes, language) : '';
    recorder?.stop();
    this.#recorder = null;
    return script;
  }

  /** Of what the draft doesn't ask for yet. */
  async propose(): Promise<Proposed> {
    const steps = stepsOf(filled(this.#files['solution.sh'] ?? '', this.#values));
    const all = this.#start ? await propose(this.#start.world, this.#engine.world, steps) : [];
    const asked = new Set(
      this.#lab?.expressions.flatMap(({ path, formula }) => (path[0] === 'goals' ? formula.source : [])),
    );
    return { steps, proposals: all.filter(({ checks }) => !checks.every(({ holds }) => asked.has(holds))) };
  }

  async test(expression: string): Promise<Test> {
    const [lab, { world }] = [this.#lab, this.#engine];
    const then = this.#tested?.lab === lab ? this.#tested.world : null;
    if (!then || then.lab !== world.lab || world.now > then.now + RETEST_MS || !sameExceptTime(then, world))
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

  /** A world as a lab's file: this one, or the one that the student's page has saved, which is only read. */
  async pack(whose: 'student' | 'bench'): Promise<{ bytes: Uint8Array; machines: string[] } | null> {
    const saved = whose === 'student' ? await indexedDbStore().read('current') : undefined;
    if (saved === null) return null;
    const { lab: _lab, ...world } = saved === undefined ? this.#engine.simulation.closed() : simulations.parse(saved);
    const guests = Object.values(world.machines).flatMap(({ name, kind }) => (kind === 'guest' ? name : []));
    return { bytes: packWorld(world), machines: guests.length > 0 ? guests : Object.keys(world.machines) };
  }
}
