import { apply } from 'mutative';
import { recordAnswer } from '../../lab/grading/answers';
import { recordReached } from '../../lab/grading/reached';
import type { LabHost } from '../../lab/lab-command';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { LabCatalogue, LabPort, Language, SimulationFactory, SimulationPort, TerminalPort } from '../ports';
import { injectFault } from '../timeline/fault-label';
import type { Branch, Entry, InputAction, Moment, Origin, Start } from './input-log';

/** The log doesn't fit the world: it was written by another release, or is damaged. */
export class ReplayError extends Error {}

/** What a run needs to be played again. */
export interface Stage {
  readonly labs: LabCatalogue;
  readonly factory: SimulationFactory;
  /** Makes a start world as it was made then. */
  readonly start: (start: Start) => Promise<World>;
  /** The lab that a world belongs to. */
  readonly lab: (world: World) => Promise<LabPort | null>;
}

export interface ReplayOptions extends Stage {
  /** Sees all that happens on the way. */
  readonly follow?: (simulation: SimulationPort) => void;
  /** Sees the world between any two turns; what it throws ends the replay. */
  readonly between?: (world: World) => void;
  /** Told of a deed that is about to be done, and waited for. */
  readonly deed?: (deed: InputAction, world: World) => void | Promise<void>;
  readonly output?: (terminal: number, data: string, world: World) => void;
}

/** Wall ms after which the worker's messages get a turn. */
const SLICE_MS = 50;

/** Does all over again that led to a moment, and gives the simulation as it was then. */
export async function replay(moment: Moment, options: ReplayOptions): Promise<SimulationPort> {
  const play = async (to: Moment): Promise<SimulationPort> => {
    const world = await begin(to.branch.origin, play, options);
    const player = new Player(to.branch, options);
    player.simulation = options.factory.run(world, player.labHost(await options.lab(world)));
    options.follow?.(player.simulation);
    for (const entry of to.branch.entries.slice(0, to.entries)) await player.play(entry);
    await player.reach(to);
    return player.simulation;
  };
  return play(moment);
}

async function begin(
  origin: Origin,
  play: (to: Moment) => Promise<SimulationPort>,
  { factory, start }: ReplayOptions,
): Promise<World> {
  if ('start' in origin) return start(origin.start);
  if ('world' in origin) return origin.world;
  const before = await play(origin.from);
  if (!origin.patches) return before.closed();
  return apply(factory.without(before.runtime.world), origin.patches) as World;
}

/** Does the deeds of one branch. */
class Player {
  simulation!: SimulationPort;
  language: Language = 'en';
  readonly #branch: Branch;
  readonly #options: ReplayOptions;
  readonly #terminals: TerminalPort[] = [];
  #steps = 0;
  #sliceEnd = performance.now() + SLICE_MS;

  constructor(branch: Branch, options: ReplayOptions) {
    this.#options = options;
    this.#branch = branch;
  }

  /** What answers the `lab` command. It can't replace the world, as that ended the branch. */
  labHost(open: LabPort | null): LabHost {
    const player = this;
    const world = () => this.simulation.runtime.world;
    return {
      get language() {
        return player.language;
      },
      labs: this.#options.labs.labs,
      open,
      grade: async () => (await open?.grade(world())) ?? [],
      hint: async (goal, step) => (await open?.hint(world(), goal, step)) ?? null,
      start: () => {},
      reset: () => {},
    };
  }

  async play(entry: Entry): Promise<void> {
    const { deed } = entry;
    if (deed.kind === 'hold') return;
    await this.reach(entry);
    const { runtime } = this.simulation;
    this.#steps = runtime.steps;
    await this.#options.deed?.(deed, runtime.world);
    switch (deed.kind) {
      case 'open':
        this.#open(deed);
        break;
      case 'visit':
        void (await import('../terminals/page-loads')).beginVisit(this.simulation, deed.visit);
        break;
      case 'fault':
        runtime.transact((world) => injectFault(world, deed.request));
        break;
      case 'reached':
        runtime.transact((world) => recordReached(world, deed.lab, deed.goals));
        break;
      case 'answer':
        runtime.transact((world) => recordAnswer(world, deed.goal, deed.text));
        break;
      case 'language':
        this.language = deed.language;
        break;
      default:
        this.#touch(deed);
    }
  }

  #touch(deed: Extract<Entry['deed'], { terminal: number }>): void {
    const terminal = this.#terminals[deed.terminal];
    if (!terminal) throw new ReplayError(`terminal ${deed.terminal} was never opened`);
    switch (deed.kind) {
      case 'keys':
        terminal.input(deed.data);
        break;
      case 'size':
        terminal.resize(deed.columns, deed.rows);
        break;
      case 'release':
        terminal.pauseOutput(false);
        break;
      case 'close':
        terminal.close();
    }
  }

  #open(deed: Extract<Entry['deed'], { kind: 'open' }>): void {
    const { terminal } = deed;
    const holds = this.#branch.entries.flatMap(({ deed }) =>
      deed.kind === 'hold' && deed.terminal === terminal ? [deed.characters] : [],
    );
    let characters = 0;
    const port = this.simulation.openTerminal(deed.machine, deed.columns, deed.rows, {
      output: (data) => {
        this.#options.output?.(terminal, data, this.simulation.runtime.world);
        characters += data.length;
        if (holds[0] !== characters) return;
        holds.shift();
        port.pauseOutput(true);
      },
      offer: () => {},
    });
    this.#terminals[terminal] = port;
  }

  /** Lets the simulation run to a moment. */
  async reach({ time, steps }: { readonly time: Millis; readonly steps?: number }): Promise<void> {
    const { runtime } = this.simulation;
    if (time < runtime.world.now) throw new ReplayError(`time would go back from ${runtime.world.now} to ${time} ms`);
    const isThere = () => steps !== undefined && runtime.steps - this.#steps >= steps;
    const stop = () => {
      this.#options.between?.(runtime.world);
      return isThere() || performance.now() > this.#sliceEnd;
    };
    while ((await runtime.run(time, stop)) === 'stopped' && !isThere()) {
      await new Promise((resolve) => setTimeout(resolve));
      this.#sliceEnd = performance.now() + SLICE_MS;
    }
    if (steps !== undefined && runtime.steps - this.#steps !== steps) {
      throw new ReplayError(`${runtime.steps - this.#steps} turns instead of ${steps} led to ${time} ms`);
    }
  }
}
