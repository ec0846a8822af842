import { isLocked, LockedError, requireUnlocked } from '../kernel/locks';
import { entryOf } from '../kernel/records';
import { recordReached } from '../lab/grading/reached';
import type { EditorText } from '../simulation/editor-texts';
import type { Language } from '../text/translated';
import type { ToolSetName } from '../world/tool-set';
import type { World } from '../world/world';
import { Activity } from './activity';
import { RunLoop } from './clock/run-loop';
import type { WallClock } from './clock/wall-clock';
import type { EngineContext } from './context';
import { TaskRecorder } from './drills/task-recorder';
import { Examiner, NO_WORKERS } from './exam/examiner';
import type { WorkerPool } from './exam/protocol';
import { workStamp } from './exam/tested-work';
import type { TrialHost } from './feeds/health-trials';
import { PlacementFeed } from './feeds/placement-feed';
import { Projector } from './feeds/projector';
import { publicViewOf } from './feeds/public-view';
import { Publisher } from './feeds/publisher';
import { Refusals } from './feeds/refusals';
import { StageFeed } from './feeds/stage-feed';
import { TypedLines } from './feeds/typed-lines';
import { visibleHistory } from './feeds/visible-history';
import { keepSpentTries } from './labs/answer';
import { ExamClock } from './labs/exam-clock';
import { HighScores } from './labs/high-scores';
import { labHostOf } from './labs/lab-host';
import { LabSession } from './labs/lab-session';
import { replaceWorld, resetLab, switchLab } from './labs/lab-switching';
import { LatchWatcher } from './labs/latch-watcher';
import type { LabPreview } from './labs/preview';
import { startDefaultCustomers } from './orders/customers';
import { OrdersFeed } from './orders/orders-feed';
import { HandOver } from './persistence/hand-over';
import { Persistence } from './persistence/persistence';
import { SavePoint } from './persistence/save-point';
import type { WorldStore } from './persistence/world-store';
import type { WriteLock } from './persistence/write-lock';
import { type AttemptPolicy, attemptPolicy } from './policy/attempt-policy';
import { openAttemptOf } from './policy/open-attempt';
import type { ExamFault, ExamResult, ExplainerPort, LabCatalogue, SimulationFactory, SimulationPort } from './ports';
import type {
  EngineNotice,
  FaultRequest,
  FirstWorld,
  PageNotice,
  QuorumAnswer,
  ResourceAnswer,
  StartAnswer,
} from './protocol';
import type { Rechecker } from './recheck/order';
import { Recheck } from './recheck/recheck';
import { InputFeed } from './replay/input-feed';
import { isUntouched, type Origin } from './replay/input-log';
import { SittingAccess } from './sittings/access';
import { installFirstWorld } from './startup';
import { rememberOwnStart } from './steps/own-starts';
import { PassWatcher } from './steps/pass-watcher';
import { stampOpenPart } from './steps/stamps';
import { OutputGate } from './terminals/output-gate';
import { Terminals } from './terminals/terminals';
import { logIn, typeKeys } from './terminals/user-input';
import type { TimelineBranch } from './timeline/branch';
import { faultLabel, injectFault } from './timeline/fault-label';
import { fork, look, redo, undo } from './timeline/time-travel';
import { Timeline } from './timeline/timeline';
import type { BranchName, Speed } from './view';
import { StartWorlds } from './worlds/start-worlds';

export interface EngineOptions {
  readonly factory: SimulationFactory;
  readonly labs: LabCatalogue;
  readonly store: WorldStore;
  readonly wallClock: WallClock;
  /** Name of the start world when no lab is open. */
  readonly world: string;
  readonly seed: () => number;
  readonly emit: (notice: EngineNotice) => void;
  /** The lab's goals and verdicts at its start, if they are known without reading it. */
  readonly preview?: (lab: string) => Promise<LabPreview | undefined>;
  /** Cross-tab write lock. If omitted, the engine may always write. */
  readonly writeLock?: WriteLock;
  /** The page runs the searches for causes, in another worker. Otherwise they run here. */
  readonly searchesInPage?: boolean;
  /** An embedded cluster or the studio's machines. What is opened replaces the world, and no cluster has a name. */
  readonly hasOneCluster?: boolean;
  /** Workers for the lab's test. Without them, its trials run here, and only when asked for. */
  readonly pool?: WorkerPool;
  /** Without it, only *Hand in* replays stored work. */
  readonly rechecker?: Rechecker;
}

/**
 * Owns the current simulation and connects it to the run loop, terminals, timeline, open lab and persistence.
 *
 * Use it where a person is at the keyboard, since it ties simulated time to real time and logs input for replay. A
 * check that only tries something needs just a `Simulation`.
 */
export class Engine implements EngineContext {
  readonly loop: RunLoop;
  readonly terminals: Terminals;
  readonly timeline = new Timeline();
  readonly inputFeed = new InputFeed();
  readonly labSession: LabSession;
  readonly persistence: Persistence;
  readonly startWorlds: StartWorlds;
  readonly projector: Projector;
  readonly placement = new PlacementFeed(() => this.wake());
  readonly stage: StageFeed;
  readonly refusals = new Refusals(
    () => this.wake(),
    (error) => this.reportFailure(error),
  );
  readonly typedLines = new TypedLines(
    () => this.wake(),
    (error) => this.reportFailure(error),
  );
  readonly orders: OrdersFeed = new OrdersFeed(this);
  readonly examClock = new ExamClock(this);
  readonly sittingAccess = new SittingAccess(() => this.lab);
  readonly highScores = new HighScores();
  readonly passWatcher = new PassWatcher(this);
  readonly options: EngineOptions;
  explainer: ExplainerPort | undefined;
  readonly handOver: HandOver;
  readonly recheck: Recheck;
  readonly #activity = new Activity();
  readonly #publisher: Publisher;
  readonly outputGate: OutputGate;
  readonly #taskRecorder: TaskRecorder;
  readonly #examiner: Examiner | undefined;
  readonly #savePoint = new SavePoint({
    capture: () => ({
      world: this.world,
      closedWorld: this.simulation.closed(),
      moment: this.timeline.log.moment,
      editors: this.#editorTexts,
    }),
    isInTurn: () => this.loop.isInTurn,
    betweenTurns: (action) => this.loop.betweenTurns(action),
  });
  #simulation: SimulationPort | null = null;
  #latchWatcher: LatchWatcher | undefined;
  #language: Language = 'en';
  /** A lab to load once the loop is idle. Grading needs a lot of code, and the first prompt must not wait for it. */
  #labToLoad: string | null = null;
  #labLoading: Promise<void> | undefined;
  /** A replacement of the world that no request of the page waits for. */
  #expected: Promise<void> | undefined;
  #isStarted = false;

  constructor(options: EngineOptions) {
    const { wallClock, emit, labs, store } = options;
    this.options = options;
    this.handOver = new HandOver(this, store, options.writeLock);
    this.recheck = new Recheck(this, options.rechecker);
    this.#publisher = new Publisher(wallClock, emit);
    this.#taskRecorder = new TaskRecorder(this, store);
    this.#examiner = options.pool && new Examiner(this, options.pool);
    const trialHost: TrialHost = {
      wallClock,
      isBusy: () => this.labSession.isBusy,
      onError: (error) => this.reportFailure(error),
    };
    this.projector = new Projector(() => this.wake(), trialHost);
    this.stage = new StageFeed(() => this.wake(), trialHost);
    this.outputGate = new OutputGate(
      emit,
      () => (this.#activity.hasInput ? this.persistence.autosave.secure() : null),
      () => this.wake(),
    );
    this.terminals = new Terminals((notice) => this.outputGate.send(notice));
    this.labSession = new LabSession(
      labs,
      wallClock,
      () => this.wake(),
      (lab, goals) => this.#latchGoals(lab.id, goals),
      () => this.persistence.checkpoints.all,
      () => !isUntouched(this.timeline.log.branch, 0),
      () => this.persistence.exam,
    );
    this.startWorlds = new StartWorlds(
      { ...options, onProgress: (done, of) => emit({ kind: 'setup.progress', done, of }) },
      (lab) => this.labSession.load(lab),
    );
    this.loop = new RunLoop({
      wallClock,
      terminals: this.terminals,
      simulation: () => this.simulation,
      isFrozen: () =>
        this.handOver.outcome !== undefined ||
        this.sittingAccess.isLocked ||
        this.timeline.shown !== null ||
        this.#latchWatcher?.isBehind === true,
      hasPendingView: () => this.#publisher.pending || this.labSession.isPlaying,
      isOutputHeld: () => this.outputGate.isHolding,
      beforeRun: () => this.#savePoint.mark(),
      afterSlice: () => this.#afterSlice(),
      onSecond: () => this.#latchWatcher?.observe(this.world),
      onIdle: () => this.#onIdle(),
      housekeeping: () => this.#housekeeping(),
      onError: (error) => this.reportFailure(error),
    });
    this.persistence = new Persistence({
      store,
      wallClock,
      present: () => ({ world: this.world, branch: this.timeline.log.branch, editors: this.#editorTexts }),
      savePoint: this.#savePoint,
      close: (world) => options.factory.without(world),
      onUndoRestored: (undo) => this.timeline.restoreCheckpoints(undo, this.world),
      changed: () => this.#savingChanged(),
    });
  }

  get simulation(): SimulationPort {
    if (!this.#simulation) throw new Error('the engine has not been started');
    return this.#simulation;
  }

  get world(): World {
    return this.simulation.runtime.world;
  }

  get #editorTexts(): readonly EditorText[] {
    return this.simulation.editorTexts?.() ?? [];
  }

  /** The world on screen: a past moment, a frame of exam playback, or else the current world. */
  get displayedWorld(): World {
    return this.timeline.shown?.world ?? this.labSession.playback?.world ?? this.world;
  }

  /** Id of the lab that the current world belongs to. */
  get lab(): string | null {
    return this.world.lab?.id ?? null;
  }

  get policy(): AttemptPolicy {
    return attemptPolicy(openAttemptOf(this));
  }

  /** The page's language. The `lab` command prints in it, so changes are logged for replay. */
  get language(): Language {
    return this.#language;
  }

  set language(language: Language) {
    const changed = this.#language !== language;
    this.#language = language;
    if (changed && this.#simulation)
      void this.loop.betweenTurns(() => this.timeline.log.write({ kind: 'language', language }));
  }

  /** Runs the saved world, or a new one if there is none or `fresh` is set. */
  async start(lab: string | null, fresh: boolean, first?: FirstWorld, student?: string): Promise<StartAnswer> {
    await this.handOver.acquire();

    const answer = await installFirstWorld(this, this.options, { lab, fresh, first, student });
    this.#isStarted = true;
    this.persistence.autosave.start();
    this.#publishNewWorld();
    this.loop.start();
    void this.#taskRecorder.resume();
    this.handOver.serve(() => {
      this.#publishNewWorld();
      void this.close();
    });
    return answer;
  }

  /** Stops the loop for good. */
  close(): Promise<void> {
    this.projector.cancelTrials();
    this.stage.close();
    this.recheck.cancel();
    this.#latchWatcher?.close();
    return this.loop.stop();
  }

  wake(): void {
    this.loop.wake();
  }

  /** Runs an action between two turns of the simulation, and wakes the loop to process its effects. */
  act<R>(action: () => R | Promise<R>): Promise<R> {
    return this.loop.betweenTurns(() => {
      this.wake();
      return action();
    });
  }

  /** Starts a new simulation of `world` and drops all terminals. `origin` tells a replay how to rebuild that world. */
  install(
    world: World,
    origin: Origin,
    why: 'replaced' | 'lab' = 'replaced',
    branch: TimelineBranch | null = null,
  ): void {
    const { factory, labs } = this.options;
    const left = this.#simulation && why === 'replaced' ? this.world : null;
    if (this.#isStarted) this.options.emit({ kind: 'world.changing' });
    this.labSession.endPlayback();
    this.terminals.dropAll(why);
    if (!this.options.hasOneCluster) this.persistence.clusters.follow(world);
    const newActivity = this.#activity.enter(world, this.persistence.clusters.open?.id);
    if (newActivity) this.options.emit({ kind: 'activity', id: newActivity });
    this.#simulation = factory.run(world, labHostOf(this));
    if (this.#simulation.processes) this.typedLines.watch(this.#simulation.processes);
    this.refusals.watch(this.#simulation.runtime);
    this.timeline.begin(this.#simulation, origin, branch);
    this.timeline.log.write({ kind: 'language', language: this.#language });
    rememberOwnStart(this.timeline.log.moment, world.lab?.begun);
    startDefaultCustomers(this.#simulation.runtime, this.timeline.log);
    if (left) keepSpentTries(this, left);
    this.#savePoint.mark();
    const id = labs.labs.find((lab) => lab.id === world.lab?.id)?.id ?? null;
    if (id === null) this.labSession.close();
    this.#watchLatchedGoals(id);
    this.labSession.preview = undefined;
    this.#labToLoad = id === this.labSession.lab?.id ? null : id;
    this.#publisher.restart();
    // A pause belongs to the activity in which it was chosen.
    if (newActivity && this.loop.speed === 0) this.loop.setSpeed(1);
    this.loop.resetFastForward();
    this.loop.rebase();
  }

  /** Announces a replacement of the world that a shell asked for. That shell will be gone, so errors go to the page. */
  expect(change: Promise<void>): void {
    this.options.emit({ kind: 'world.changing', takesLong: true });
    this.#expected = change.catch((error: unknown) => this.reportFailure(error));
  }

  /** Completes a replacement of the world, and sends the view of it. */
  async settle(): Promise<void> {
    await this.#expected;
    await this.labLoaded();
    this.#publishNewWorld();
  }

  /** Loads the lab of the current world now, if it is still waiting for an idle moment. */
  async labLoaded(): Promise<void> {
    if (this.#labToLoad !== null) this.#labLoading = this.#loadLab(this.#labToLoad);
    await this.#labLoading;
  }

  /** Resolves when every latched goal that was met so far is recorded, or queued ahead of the next action. */
  async goalsLatched(): Promise<void> {
    await this.labLoaded();
    const { lab } = this.labSession;
    if (lab?.id === this.lab) await this.#latchWatcher?.catchUp(lab);
  }

  /** Displays a past moment, which freezes the clock, or with null the present. */
  show(shown: Timeline['shown']): void {
    this.timeline.shown = shown;
    this.labSession.endPlayback();
    this.#publisher.skipThrottle();
    this.loop.rebase();
  }

  /** Saves the current world as an undo step. */
  checkpoint(label: string): void {
    this.persistence.checkpoints.push(label, this.world, this.timeline.log.moment);
  }

  /** Tells the page about an unexpected error that left the world intact. */
  reportFailure(error: unknown): void {
    const message = error instanceof Error ? error.message : String(error);
    const detail = (error instanceof Error ? error.stack : undefined) ?? message;
    this.options.emit({ kind: 'failure', message, detail, kept: true });
  }

  /** Resolves to whether it goes on with a watcher. */
  openTerminal(terminal: number, machine: string, columns: number, rows: number): Promise<boolean> {
    return this.act(() => logIn(this, terminal, machine, columns, rows));
  }

  notice(notice: PageNotice): void {
    switch (notice.kind) {
      case 'terminal.input':
        // No key reaches a terminal while `lab hint` waits for its search.
        if (notice.data.includes('\x03')) this.explainer?.cancel(true);
        void this.act(() => this.#input(notice.terminal, notice.data, notice.stroke));
        break;
      case 'terminal.resize':
        void this.act(() => this.terminals.resize(notice.terminal, notice.columns, notice.rows));
        break;
      case 'terminal.ack':
        void this.act(() => this.terminals.ack(notice.terminal, notice.characters));
        break;
      case 'explain.report':
        this.explainer?.receive(notice.id, notice.report);
        break;
      case 'task.recorded':
        this.#taskRecorder.acknowledge();
        break;
      case 'network':
        this.loop.hold(notice.down);
        this.#savePoint.setStalled(notice.down);
        // The user may reload the page instead of waiting.
        if (notice.down) void this.save();
        break;
      case 'visibility':
        this.#examiner?.setVisible(notice.visible);
        if (!notice.visible) void this.persistence.autosave.append();
    }
  }

  /** Writes unsaved work now, and returns whether everything is stored. It does not depend on the run loop. */
  async save(): Promise<boolean> {
    if (!this.#isStarted) return true;
    await this.persistence.flush(this.lab);
    this.#publisher.skipThrottle();
    this.#publish();
    return this.persistence.view.state === 'saved';
  }

  setSpeed(speed: Speed): void {
    const clock = this.labSession.playback?.clock;
    if (clock) clock.setSpeed(speed);
    else this.loop.setSpeed(this.policy.timekeeper ? 1 : speed);
    this.wake();
  }

  async step(): Promise<void> {
    const clock = this.labSession.playback?.clock;
    if (clock) await clock.step();
    else if (!this.policy.timekeeper) await this.loop.step();
    this.wake();
  }

  /** Injects a fault, forking first if the past is displayed. Returns null on success, or else the reason. */
  async fault(request: FaultRequest): Promise<string | null> {
    if (isLocked(this.world, 'faults')) return new LockedError('faults').message;
    const { playback } = this.labSession;
    if (playback?.inject) return playback.inject(request);
    if (this.timeline.shown) await this.fork();
    return this.act(() => {
      const { log } = this.timeline;
      const { checkpoints } = this.persistence;

      // Each part has its own checkpoint, since a retry reads the faults from them.
      for (const [at, part] of (request.parts ?? [request]).entries()) {
        const before = this.world;
        const { moment } = log;
        log.write({ kind: 'fault', request: part });
        const problem = this.simulation.runtime.transact((world) => injectFault(world, part));
        if (problem !== null) return problem;

        checkpoints.push(faultLabel(request), before, moment, at > 0);
      }
      return null;
    });
  }

  undo(): Promise<string | null> {
    return this.labSession.playback?.undo?.() ?? undo(this);
  }

  redo(): Promise<string | null> {
    return this.labSession.playback?.redo?.() ?? redo(this);
  }

  look(branch: BranchName, time: number | null): Promise<void> {
    return look(this, branch, time);
  }

  fork(): Promise<void> {
    return fork(this);
  }

  reset(tools?: ToolSetName): Promise<void> {
    return resetLab(this, tools);
  }

  replace(world: World, label: string, origin: Origin = { world }): Promise<void> {
    return replaceWorld(this, world, label, origin, null);
  }

  async openLab(id: string, student?: string): Promise<void> {
    await switchLab(this, id, student);
    this.#labToLoad = id;
    await this.labLoaded();
  }

  /** Runs the open lab's exam on a copy of the current world. Terminals stay responsive between trials. */
  async exam(): Promise<ExamResult> {
    const examined = this.lab;
    const work = workStamp(this.persistence.checkpoints);
    // Without an examiner, a test plays all trials as a grade does.
    const examiner = this.#examiner ?? (this.labSession.lab?.plannedTiles && new Examiner(this, NO_WORKERS));
    const result = await this.labSession.exam(
      this.world,
      (tiles) => this.lab === examined && this.options.emit({ kind: 'exam.progress', tiles }),
      examiner?.examine.bind(examiner),
    );
    // A test that was refused would lock the disasters that were reached.
    const isRefusedStage = this.labSession.lab?.plannedTiles !== undefined && !result.tiles;
    if (this.lab === examined && !isRefusedStage) this.recordExam(result, work);
    return result;
  }

  recordExam(result: ExamResult, work = workStamp(this.persistence.checkpoints)): void {
    const stored = ({ evidence: _evidence, tried: _tried, ...fault }: ExamFault) => fault;
    const { faults, unscored, ...rest } = result;

    this.persistence.setExam({
      ...rest,
      work,
      faults: faults.map(stored),
      ...(unscored && { unscored: unscored.map(stored) }),
    });
    this.wake();
  }

  /** Explains a resource's placement in the displayed world. Null if there is no cluster or no such resource. */
  async explain(resource: string): Promise<ResourceAnswer | null> {
    requireUnlocked(this.world, 'why');
    const { explainPlacement: answerWhy } = await import('./feeds/explanations');
    const world = this.displayedWorld;
    return answerWhy(world, this.projector.machines(world), resource);
  }

  /** Explains each partition's quorum in the displayed world. */
  async quorum(options: Readonly<Record<string, string | null>>): Promise<QuorumAnswer[]> {
    requireUnlocked(this.world, 'why');
    const { explainQuorum: answerQuorum } = await import('./feeds/explanations');
    return answerQuorum(this.displayedWorld, options);
  }

  /** Deletes an unreadable saved world, so that saving can resume. */
  async discardBroken(): Promise<void> {
    await this.options.store.remove('current');
    this.persistence.autosave.unsuspend('broken-world');
    this.wake();
  }

  #savingChanged(): void {
    const saving = this.persistence.view;
    this.options.emit({ kind: 'saving', saving });
    if (saving.reason !== null) this.outputGate.release();
    // Another slice would run ahead of the held output.
    if (!this.outputGate.isHolding) this.wake();
  }

  #input(terminal: number, data: string, stroke?: number): void {
    if (this.sittingAccess.isLocked) return;
    this.#activity.noteKeys(data);
    this.#examiner?.noteKey();
    typeKeys(this, terminal, data, stroke);
  }

  #watchLatchedGoals(lab: string | null): void {
    this.#latchWatcher?.close();
    if (lab === null) return;
    this.#latchWatcher = new LatchWatcher({
      wallClock: this.options.wallClock,
      latch: (goals) => this.#latchGoals(lab, goals),
      wake: () => this.wake(),
    });
  }

  #latchGoals(lab: string, goals: readonly string[]): void {
    void this.act(() => {
      // The world may have been replaced by another lab's since it was graded.
      if (lab !== this.lab) return;
      if (goals.every((goal) => entryOf(this.world.lab?.reached, goal) !== undefined)) return;
      this.timeline.log.write({ kind: 'reached', lab, goals });
      this.simulation.runtime.transact((world) => recordReached(world, lab, goals));
    });
  }

  async #loadLab(id: string): Promise<void> {
    this.#labToLoad = null;
    try {
      await this.labSession.open(id, () => this.lab === id);
    } catch (error) {
      if (this.lab === id) this.#latchWatcher?.close();
      this.reportFailure(error);
    }
    this.wake();
  }

  #afterSlice(): void {
    this.terminals.flush(this.world);
    if (!this.loop.isInTurn) this.inputFeed.publish(this.lab, this.timeline.log.moment, this.terminals.states);
    this.labSession.observe(this.world);
    this.#latchWatcher?.observe(this.world);
    // The write that a prompt waits for can neither begin nor end during a check.
    if (this.outputGate.isHolding && this.terminals.working.length === 0) return;

    const { lab } = this.labSession;
    if (lab?.id === this.lab) this.#latchWatcher?.check(lab)?.catch((error: unknown) => this.reportFailure(error));
  }

  #onIdle(): void {
    void this.labLoaded();
    void this.persistence.restore(this.lab);
  }

  #housekeeping(): void {
    if (this.world.lab?.handedIn) this.sittingAccess.noteFinished();
    // Until a file's lab has loaded, the session still has the previous one, whose mark must not change.
    if (this.labSession.lab?.id === this.lab && !this.sittingAccess.isLocked) this.#watchGoals(this.labSession.lab.id);
    this.examClock.watch();
    this.#examiner?.watch();
    this.#taskRecorder.watch();
    this.recheck.watch();
    stampOpenPart(this, 'usedAt');
    this.persistence.watch();
    const { showsResult, delivery } = this.policy;
    if (showsResult && delivery !== 'server')
      this.persistence.mark(this.labSession.view, this.timeline.log.branch, this.world.tools);
    this.passWatcher.watch();
    this.#publish();
  }

  #watchGoals(lab: string): void {
    const { graded } = this.labSession;
    if (graded) this.highScores.record(graded);

    const { learner, progress } = this.persistence;
    const mode = entryOf(progress.marks, lab)?.attempt;
    // A single step may be under way, and no replay ends within a turn.
    if (!this.loop.isInTurn) this.highScores.observe(this.world, { moment: this.timeline.log.moment, learner, mode });
    this.labSession.watch(this.world);
  }

  #publishNewWorld(): void {
    // Or the view would call the world saved.
    this.persistence.watch();
    this.#publisher.skipThrottle();
    this.#publish();
  }

  #publish(): void {
    this.#publisher.publish(visibleHistory(this.world), () => publicViewOf(this));
  }
}
