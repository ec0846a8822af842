import { noteReached } from '../lab/grading/reached';
import type { LabHost } from '../lab/lab-command';
import type { World } from '../world/world';
import { InputGate } from './clock/input-gate';
import { Pacer } from './clock/pacer';
import type { WallClock } from './clock/wall-clock';
import { LabSession } from './labs/lab-session';
import { Persistence } from './persistence/persistence';
import type { LabState, WorldStore } from './persistence/world-store';
import type { WriteLock } from './persistence/write-lock';
import type { ExamResult, LabCatalogue, Language, SimulationFactory, SimulationPort } from './ports';
import type { EngineNotice, FaultRequest, PageNotice, QuorumAnswer, ResourceAnswer, StartAnswer } from './protocol';
import type { Origin } from './replay/input-log';
import { Terminals } from './terminals/terminals';
import type { TimelineBranch } from './timeline/branch';
import type { Checkpoint } from './timeline/checkpoints';
import { faultLabel, injectFault } from './timeline/fault-label';
import { Timeline } from './timeline/timeline';
import { Projector } from './views/projector';
import { Publisher, VIEW_MS } from './views/publisher';
import type { BranchName, PublicView, Speed } from './views/view';
import { StartWorlds } from './worlds/start-worlds';

/** Wall ms the simulation may run before messages get their turn. */
const SLICE_MS = 8;
/** The slice of an Enter is longer: most commands end within it, and their output is painted in one frame instead of two. */
const ENTER_SLICE_MS = 24;
/** So long after an Enter the page is painting its answer, and needs the processors. */
const PAINTING_MS = 40;
/** Goals, saving and the picture wait so long for a command that runs. */
const UPKEEP_MS_MAX = 50;
/** The loop looks around at least so often while the clock follows the wall. */
const IDLE_MS_MAX = 250;
/** Simulated ms that one command may hurry through; then the clock goes on at its own speed, so that nothing hurries forever. */
const HURRY_MS_MAX = 60 * 60 * 1000;

export interface EngineOptions {
  readonly factory: SimulationFactory;
  readonly labs: LabCatalogue;
  readonly store: WorldStore;
  readonly wallClock: WallClock;
  /** Start world when no lab is open. */
  readonly world: string;
  readonly seed: () => number;
  readonly emit: (notice: EngineNotice) => void;
  /** This engine's turn to write to the store; absent: it is always its. */
  readonly writeLock?: WriteLock;
}

/** Owns one simulation: drives its clock, carries its terminals, publishes what is to be seen, and keeps it safe. */
export class Engine {
  readonly labSession: LabSession;
  readonly terminals: Terminals;
  readonly #options: EngineOptions;
  readonly persistence: Persistence;
  readonly #projector = new Projector(() => this.wake());
  readonly startWorlds: StartWorlds;
  readonly timeline = new Timeline();
  readonly #gate = new InputGate();
  #language: Language = 'en';
  #simulation: SimulationPort | null = null;
  #pacer: Pacer;
  #wakeUp: (() => void) | null = null;
  #poked = false;
  #hurrying = false;
  #hurriedFrom: number | null = null;
  readonly #publisher: Publisher;
  /** Wall time at which what nobody types for can't be put off any longer; null while nothing is put off. */
  #upkeepDue: number | null = null;
  /** The lab of the first world: judging goals needs more code than a shell does, which is loaded behind the first prompt. */
  #labWanted: string | null = null;
  /** Wall time of the Enter that began the latest command. */
  #enteredAt = Number.NEGATIVE_INFINITY;
  #closed = false;
  #looping: Promise<void> | null = null;

  constructor(options: EngineOptions) {
    this.#options = options;
    this.#publisher = new Publisher(options.wallClock, options.emit);
    this.terminals = new Terminals(options.emit);
    this.labSession = new LabSession(
      options.labs,
      options.wallClock,
      () => this.wake(),
      (lab, goals) => this.#note(lab.id, goals),
    );
    this.startWorlds = new StartWorlds(options, (lab) => this.labSession.load(lab));
    this.#pacer = new Pacer(options.wallClock.now(), 0);
    this.persistence = new Persistence({
      store: options.store,
      wallClock: options.wallClock,
      closed: () => this.simulation.closed(),
      moment: () => this.timeline.log.moment,
      between: (act) => this.#gate.betweenTurns(act),
      recalled: (undo) => this.timeline.recall(undo, this.world),
      parse: (text) => this.#read(text).world,
      adopt: ({ world, moment }) => this.#run(world, moment ? { from: moment } : { world }),
      changed: () => this.wake(),
    });
  }

  get simulation(): SimulationPort {
    if (!this.#simulation) throw new Error('the engine has not been started');
    return this.#simulation;
  }

  get world(): World {
    return this.simulation.runtime.world;
  }

  /** What the page shows: the present world, a moment of the past, or one of the exam. */
  get #seen(): World {
    return this.timeline.shown?.world ?? this.labSession.playback?.world ?? this.world;
  }

  /** The lab that the present world belongs to. */
  get lab(): string | null {
    return this.world.lab?.id ?? null;
  }

  /** Of the page: what the `lab` command answers in. */
  get language(): Language {
    return this.#language;
  }

  set language(language: Language) {
    const known = this.#language === language;
    this.#language = language;
    if (!known && this.#simulation)
      void this.#gate.betweenTurns(() => this.timeline.log.write({ kind: 'language', language }));
  }

  /** Runs the saved world, or a fresh one when there is none, or when `fresh` asks for it. */
  async start(lab: string | null, fresh: boolean): Promise<StartAnswer> {
    const { store, labs, writeLock } = this.#options;
    const { autosave, checkpoints } = this.persistence;
    let saved: string | null = null;
    const way = store.read('way').catch(() => null);
    try {
      saved = await store.read('current');
    } catch {
      autosave.suspend('no-storage');
    }
    let { answer, world } = this.#read(saved);
    // Nothing may overwrite what can't be read before the user has decided.
    if (answer.outcome === 'broken') autosave.suspend('broken-world');
    if (fresh && world) {
      checkpoints.push('fresh', world);
      [answer, world] = [FRESH, null];
    }
    // A newcomer finds the machines there: building them comes before that in the course, and is for who asks.
    const wanted = lab ?? (world ? world.lab?.id : labs.labs.find((each) => each.world !== 'empty')?.id);
    for (const id of [wanted, world?.lab?.id]) if (id) await labs.loadSummary?.(id);
    const known = labs.labs.find(({ id }) => id === wanted)?.id ?? null;
    if (world) {
      const origin = { world };
      this.#run(world, origin);
      autosave.markStored(this.world);
      // Nobody waits for the way that led here.
      const { branch } = this.timeline.log;
      void way.then((kept) => {
        if (kept?.length === saved?.length && kept) branch.origin = { from: kept.moment };
      });
    } else {
      const fresh = await this.startWorlds.of(known);
      this.#run(fresh.world, { start: fresh.start });
    }
    // The address asks for another lab.
    if (world && known !== null) await this.#goTo(known);
    this.#looping ??= this.#loop();
    if (writeLock) void this.persistence.acquire(writeLock, saved);
    else autosave.begin();
    return answer;
  }

  #read(saved: string | null): { answer: StartAnswer; world: World | null } {
    if (saved === null) return { answer: FRESH, world: null };
    try {
      return { answer: { outcome: 'resumed', reason: null }, world: this.#options.factory.parse(saved) };
    } catch (error) {
      return { answer: { outcome: 'broken', reason: messageOf(error) }, world: null };
    }
  }

  /** Stops the loop; for tests and the command line. */
  async close(): Promise<void> {
    this.#closed = true;
    this.wake();
    await this.#looping;
  }

  /** Does something to the simulation, and has the loop look at what comes of it. */
  act<R>(deed: () => R | Promise<R>): Promise<R> {
    return this.#gate.betweenTurns(() => {
      this.wake();
      return deed();
    });
  }

  openTerminal(terminal: number, machine: string, columns: number, rows: number): Promise<void> {
    return this.act(() => {
      if (this.world.machines[machine]?.power !== 'running') throw new Error(`${machine} is not running`);
      this.terminals.open(this.timeline.log, terminal, machine, columns, rows);
    });
  }

  notice(notice: PageNotice): void {
    if (notice.kind !== 'visibility') void this.act(() => this.#hear(notice));
    else if (!notice.visible) void this.persistence.flush(this.lab);
  }

  #hear(notice: Exclude<PageNotice, { kind: 'visibility' }>): void {
    switch (notice.kind) {
      case 'terminal.input': {
        // Terminals are of the present.
        if (this.timeline.shown || this.labSession.playback) this.#show(null);
        const machine = this.terminals.startsCommand(notice.terminal, notice.data);
        if (machine !== null) {
          this.#keep(machine);
          this.#enteredAt = this.#options.wallClock.now();
        }
        this.#hurriedFrom = null;
        this.labSession.postpone();
        this.terminals.input(notice.terminal, notice.data);
        break;
      }
      case 'terminal.resize':
        this.terminals.resize(notice.terminal, notice.columns, notice.rows);
        break;
      case 'terminal.ack':
        this.terminals.ack(notice.terminal, notice.characters);
        break;
    }
  }

  /** Makes the present world an undo step. */
  #keep(label: string): void {
    this.persistence.checkpoints.push(label, this.world, this.timeline.log.moment);
  }

  #note(lab: string, goals: readonly string[]): void {
    void this.act(() => {
      this.timeline.log.write({ kind: 'reached', lab, goals });
      this.simulation.runtime.transact((world) => noteReached(world, lab, goals));
    });
  }

  setSpeed(speed: Speed): void {
    this.#pacer.setSpeed(speed, this.#options.wallClock.now(), this.world.now);
    this.wake();
  }

  /** Pauses, and moves to just behind the next event. */
  async step(): Promise<void> {
    this.setSpeed(0);
    const { runtime } = this.simulation;
    const next = runtime.nextTime;
    if (next !== undefined) await this.#gate.run(runtime, next, () => false);
    this.wake();
  }

  /** Gives why it couldn't be done; null: it was. In a past that is looked at it begins another future. */
  async fault(request: FaultRequest): Promise<string | null> {
    if (this.timeline.shown) await this.fork();
    return this.act(() => {
      const before = this.world;
      const { log } = this.timeline;
      const { moment } = log;
      log.write({ kind: 'fault', request });
      const problem = this.simulation.runtime.transact((world) => injectFault(world, request));
      if (problem === null) this.persistence.checkpoints.push(faultLabel(request), before, moment);
      return problem;
    });
  }

  undo(): Promise<void> {
    return this.act(() => {
      if (this.timeline.shown) return this.#show(null);
      const present = this.world;
      const checkpoint = this.persistence.checkpoints.undo(present);
      if (!checkpoint) return;
      const { branch, jumped } = this.timeline.before(checkpoint);
      const { log } = this.timeline;
      const left = { branch: this.timeline.branch, world: present, moment: log.moment };
      this.#goBack(checkpoint, branch);
      // Both futures of a fork stay in sight.
      this.timeline.keepOther(jumped ? left : null, checkpoint.world);
    });
  }

  /** Looks at a moment of the past, or at the present again. */
  async look(branch: BranchName, time: number | null): Promise<void> {
    const { timeline } = this;
    const from = branch === 'other' ? timeline.other?.branch : timeline.branch;
    const end = branch === 'other' ? timeline.other?.world : this.world;
    const isPresent = time === null || !from || !end || (branch === 'present' && time >= end.now);
    const world = isPresent ? null : time >= end.now ? end : await from.at(time, this.simulation.runtime);
    this.#show(world && { world, branch });
  }

  #show(shown: Timeline['shown']): void {
    this.timeline.shown = shown;
    this.labSession.endPlayback();
    this.#publisher.hurry();
    this.#pacer.rebase(this.#options.wallClock.now(), this.world.now);
    this.wake();
  }

  /** Makes the moment that is looked at the present, and keeps the future that was. */
  fork(): Promise<void> {
    return this.act(() => {
      const { timeline } = this;
      const { shown, other, log } = timeline;
      if (!shown) return;
      const { world } = shown;
      const left = { branch: timeline.branch, world: this.world, moment: timeline.leave(this.world) };
      const from = shown.branch === 'other' && other ? other : { branch: timeline.branch, moment: log.moment };
      this.#keep('fork');
      this.#goBack({ world, moment: timeline.momentOf(world, from.moment) }, from.branch.until(world));
      timeline.keepOther(left, world);
    });
  }

  /** Puts a former moment in place; the shells of today still know what was typed since. */
  #goBack(to: Pick<Checkpoint, 'world' | 'moment'>, branch: TimelineBranch): void {
    const { world, patches } = this.simulation.goneBack(to.world);
    this.#run(world, to.moment ? { from: to.moment, patches } : { world }, 'replaced', branch);
  }

  /** The lab's start world again, or that of the engine without a lab. */
  async reset(): Promise<void> {
    const start = await this.startWorlds.of(this.labSession.lab?.id ?? null, this.world.name, this.world.lab?.seed);
    await this.act(() => {
      this.timeline.leave(this.world);
      this.#keep('reset');
      this.persistence.setExam(null);
      this.#run(start.world, { start: start.start });
    });
  }

  /** Another lab, as it was left, or as it begins. The present one stays as it is. */
  async openLab(id: string): Promise<void> {
    await this.#goTo(id);
    await this.#openDesk(id);
  }

  async #goTo(lab: string): Promise<void> {
    if (lab === this.lab) return;
    const left = await this.persistence.progress.find(lab);
    const { world, start } = left ? { world: left.world } : await this.startWorlds.of(lab);
    const work: LabState = left ?? { world, undo: [], exam: null };
    await this.persistence.restore(this.lab);
    await this.act(() => this.persistence.switchLab(this.lab, work));
    this.#run(world, start ? { start } : work.moment ? { from: work.moment } : { world }, 'lab');
    this.timeline.recall(work.undo, work.world);
  }

  /** The exam of the open lab, on the world as it is now; terminals get their turns between the trials. */
  async exam(): Promise<ExamResult> {
    const { emit, wallClock } = this.#options;
    const examined = this.lab;
    const result = await this.labSession.exam(this.world, async (done, of) => {
      emit({ kind: 'exam.progress', done, of });
      await wallClock.yieldToEventLoop();
    });
    if (this.lab === examined) this.persistence.setExam(result);
    this.wake();
    return result;
  }

  /** Why a resource is where it is, in the world that is shown; null when there is no cluster or no such resource. */
  async explain(resource: string): Promise<ResourceAnswer | null> {
    const { answerWhy } = await import('./views/why');
    const world = this.#seen;
    return answerWhy(world, this.#projector.machines(world), resource);
  }

  /** What decided each partition's quorum. */
  async quorum(options: Readonly<Record<string, string | null>>): Promise<QuorumAnswer[]> {
    const { answerQuorum } = await import('./views/why');
    return answerQuorum(this.#seen, options);
  }

  /** Puts a world from a file in place, with the lab that it belongs to. */
  async replace(
    world: World,
    label: string,
    origin: Origin = { world },
    branch: TimelineBranch | null = null,
  ): Promise<void> {
    const lab = world.lab?.id ?? null;
    if (lab === this.lab) {
      await this.act(() => {
        this.timeline.leave(this.world);
        this.#keep(label);
      });
    } else {
      const former = await this.persistence.progress.find(lab);
      const undo = former ? [...former.undo, { label, world: former.world, moment: former.moment }] : [];
      await this.persistence.restore(this.lab);
      await this.act(() => this.persistence.switchLab(this.lab, { undo, exam: null }));
    }
    this.#run(world, origin, 'replaced', branch);
  }

  /** Lets the store be written again after a broken world was dealt with. */
  async discardBroken(): Promise<void> {
    await this.#options.store.remove('current');
    this.persistence.autosave.unsuspend('broken-world');
    this.wake();
  }

  async #openDesk(id: string): Promise<void> {
    this.#labWanted = null;
    try {
      await this.labSession.catalogue.listAll?.();
      await this.labSession.open(id);
    } catch (error) {
      this.#options.emit({ kind: 'failure', message: messageOf(error), detail: stackOf(error), kept: true });
    }
    this.wake();
  }

  #run(world: World, origin: Origin, why: 'replaced' | 'lab' = 'replaced', branch: TimelineBranch | null = null): void {
    if (this.#simulation) this.terminals.dropAll(why, this.lab, world.lab?.id ?? null);
    const speed = this.#pacer.speed;
    this.#simulation = this.#options.factory.run(world, this.#labHost());
    this.timeline.begin(this.#simulation, origin, branch);
    this.timeline.log.write({ kind: 'language', language: this.#language });
    this.#pacer = new Pacer(this.#options.wallClock.now(), world.now);
    this.#pacer.setSpeed(speed, this.#options.wallClock.now(), world.now);
    const id = this.#options.labs.labs.find((lab) => lab.id === world.lab?.id)?.id ?? null;
    if (id === null) this.labSession.close();
    this.#labWanted = id === this.labSession.lab?.id ? null : id;
    this.#hurriedFrom = null;
    this.#publisher.restart();
    this.wake();
  }

  /** What the `lab` command in a terminal can ask for; replacing the world ends that terminal's shell. */
  #labHost(): LabHost {
    const engine = this;
    const { emit } = this.#options;
    const replacing = (change: () => Promise<void>) => {
      change().catch((error: unknown) => {
        emit({ kind: 'failure', message: messageOf(error), detail: stackOf(error), kept: true });
      });
    };
    return {
      get language() {
        return engine.language;
      },
      get labs() {
        return engine.labSession.catalogue.labs;
      },
      get open() {
        return engine.labSession.lab;
      },
      judge: async () => (await engine.labSession.lab?.judge(engine.world)) ?? [],
      hint: (goal, step) => engine.labSession.hint(engine.world, goal, step),
      start: (id) => replacing(() => (id === engine.lab ? engine.reset() : engine.openLab(id))),
      reset: () => replacing(() => engine.reset()),
    };
  }

  /** Something has happened that the loop should look at now. */
  wake(): void {
    this.#poked = true;
    this.#wakeUp?.();
  }

  async #loop(): Promise<void> {
    const { wallClock, emit } = this.#options;
    while (!this.#closed) {
      this.#poked = false;
      let more = false;
      try {
        more = await this.#slice();
        const { machines } = this.world;
        this.terminals.flush((machine) => machines[machine]?.power === 'running');
        this.labSession.pass(this.world);
        // Keys that have come meanwhile go first.
        await wallClock.yieldToEventLoop();
        const busy = more || this.#poked;
        if (!busy && this.#labWanted !== null) void this.#openDesk(this.#labWanted);
        if (!busy) void this.persistence.restore(this.lab);
        if (this.#mayKeepUp(busy)) this.#keepUp();
      } catch (error) {
        emit({ kind: 'failure', message: messageOf(error), detail: stackOf(error), kept: true });
        this.setSpeed(0);
      }
      if (!more && !this.#poked) await this.#rest();
    }
  }

  /** Who typed a command waits for its prompt, and for nothing else: the rest comes behind it, or after a while. */
  #mayKeepUp(busy: boolean): boolean {
    const now = this.#options.wallClock.now();
    this.#upkeepDue ??= now + UPKEEP_MS_MAX;
    if ((busy || now < this.#enteredAt + PAINTING_MS) && now < this.#upkeepDue) return false;
    this.#upkeepDue = null;
    return true;
  }

  /** Runs the simulation for one slice. Gives whether there is more to do at once. */
  async #slice(): Promise<boolean> {
    const { wallClock } = this.#options;
    if (this.timeline.shown) return false;
    const simulation = this.simulation;
    const { runtime } = simulation;
    const end = Math.max(wallClock.now() + SLICE_MS, this.#enteredAt + ENTER_SLICE_MS);
    const over = () => wallClock.now() >= end || this.#simulation !== simulation;
    const mayHurry = () => this.#mayHurry(runtime.world.now);
    this.#hurrying = mayHurry();
    if (!this.#hurrying) {
      const outcome = await this.#gate.run(runtime, this.#pacer.due(wallClock.now(), runtime.world.now), over);
      if (outcome === 'stopped') return true;
      // A command that was typed just now runs at once: its output leaves with the line break that Enter has made.
      if (!mayHurry()) return false;
    }
    const outcome = await this.#gate.run(runtime, Number.POSITIVE_INFINITY, () => over() || !mayHurry());
    this.#pacer.rebase(wallClock.now(), runtime.world.now);
    this.#hurrying = outcome === 'stopped' && mayHurry();
    return outcome === 'stopped';
  }

  /** Only while somebody waits for the simulation, and nobody watches something whose pace is its point. */
  #mayHurry(now: number): boolean {
    const states = this.terminals.states;
    if (this.#pacer.speed === 0 || !states.includes('work') || states.includes('realtime')) {
      this.#hurriedFrom = null;
      return false;
    }
    if (this.terminals.working.length === 0) return false;
    this.#hurriedFrom ??= now;
    return now - this.#hurriedFrom < HURRY_MS_MAX;
  }

  /** Judges, saves and shows the present world. */
  #keepUp(): void {
    this.labSession.watch(this.world);
    this.persistence.watch(this.world, this.lab);
    this.persistence.mark(this.labSession.view);
    this.#publisher.publish(this.world.history, () => this.#view());
  }

  async #rest(): Promise<void> {
    const { wallClock } = this.#options;
    const { runtime } = this.simulation;
    const next = this.timeline.shown ? undefined : runtime.nextTime;
    const wait = next === undefined ? IDLE_MS_MAX : this.#pacer.wait(next, runtime.world.now);
    const longest =
      this.#publisher.pending || this.#upkeepDue !== null || this.#pacer.speed > 1 ? VIEW_MS : IDLE_MS_MAX;
    const { done, wake } = wallClock.sleep(Math.min(Math.max(wait, 1), longest));
    this.#wakeUp = wake;
    await done;
    this.#wakeUp = null;
  }

  #view(): PublicView {
    const { past, course } = this.timeline;
    const world = this.#seen;
    const working = this.terminals.working[0];
    const { checkpoints, progress, exam } = this.persistence;
    const undo = checkpoints.newest;
    const lab = this.labSession.view;
    return {
      world: world.name,
      clock: {
        now: world.now,
        epoch: world.epoch,
        speed: this.#pacer.speed,
        hurrying: this.#hurrying,
        waitingFor: working ? `${working.machine}: ${working.command}` : null,
      },
      machines: this.#projector.machines(world),
      networks: this.#projector.networks(world),
      ...this.#projector.resources(world),
      disks: this.#projector.disks(world),
      faults: this.#projector.faults(world),
      repairs: this.#projector.repairs(world),
      dangers: world.watch?.standing ?? [],
      undo: undo ? { label: undo.label, count: checkpoints.count } : null,
      past,
      course,
      saving: this.persistence.view,
      labs: this.labSession.catalogue.labs,
      lab: lab && { ...lab, exam },
      unknownLab: this.labSession.catalogue.labs.some(({ id }) => id === this.lab) ? null : this.lab,
      marks: progress.marks,
    };
  }
}

const FRESH: StartAnswer = { outcome: 'fresh', reason: null };

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

function stackOf(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
