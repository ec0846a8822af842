import { entryOf } from '../../kernel/records';
import type { LabMode } from '../../lab/grading/display';
import type { ExamProgress } from '../../lab/grading/exam';
import type { Verdict } from '../../lab/grading/goals';
import { rankOf, scoreOf } from '../../lab/grading/score';
import type { Language } from '../../text/translated';
import type { TileBoard } from '../../views/tiles/board';
import type { TestTile } from '../../views/tiles/tile-view';
import type { World } from '../../world/world';
import { inSlices } from '../clock/slices';
import type { WallClock } from '../clock/wall-clock';
import type { Moments, Playback, PlaybackName } from '../playback/playback';
import type { ExamResult, Hint, LabCatalogue, LabPort } from '../ports';
import { type Checkpoint, sameExceptTime } from '../timeline/checkpoints';
import type { Change } from '../timeline/command-steps';
import type { LabView } from '../view';
import { GoalTrials } from './goal-trials';
import type { RankedWorld } from './high-scores';
import type { LabPreview } from './preview';
import { Ticks } from './ticks';

/** Goals are graded once the world has been unchanged for this long. */
const GRADING_DEBOUNCE_MS = 250;
/** The longest that continuous changes can delay grading. */
const GRADING_DELAY_MS_MAX = 1_500;
/** How often an unsettled goal is graded again, since it may be met by time passing alone. */
const UNSETTLED_MS = 1_000;

/** How many steps of a goal's hint were requested, and the command that the hint leads to. */
interface RequestedHint {
  readonly steps: number;
  readonly command: string;
}

/** The open lab: the verdicts on its goals, the requested hints, and exam playback. */
export class LabSession {
  readonly catalogue: LabCatalogue;
  /** The mode of the text that the page last asked for. */
  mode: LabMode = 'guided';
  /** Stands in for the view until the lab has been read and graded. */
  preview: LabPreview['view'];
  #exam: AbortController | undefined;
  /** The tiles of the latest exam, with their trials as they ran. A reload loses them. */
  #board: TileBoard | undefined;
  #runningBoard: TileBoard | undefined;
  readonly #wallClock: WallClock;
  readonly #changed: () => void;
  readonly #latch: (lab: LabPort, goals: readonly string[]) => void;
  #lab: LabPort | null = null;
  #verdicts: readonly Verdict[] = [];
  readonly #trials = new GoalTrials(() => this.#updateTicks());
  readonly #undoSteps: () => readonly Checkpoint[];
  readonly #isResumed: () => boolean;
  readonly #latestExam: () => ExamResult | null;
  #ticks: Ticks | undefined;
  #ticksUpdated: Promise<void> | undefined;
  readonly #requested = new Map<string, RequestedHint>();
  #hints: readonly Hint[] = [];
  #lastGraded: World | null = null;
  /** The world that `#verdicts` belong to. */
  #verdictWorld: World | null = null;
  #gradedAt = 0;
  #latest: World | null = null;
  /** Intermediate worlds not yet checked for latched goals. They are immutable, so keeping them is cheap. */
  #intermediate: World[] = [];
  #lastObserved: World['machines'] | null = null;
  #firstChange = 0;
  #lastChange = 0;
  #lastKey = Number.NEGATIVE_INFINITY;
  #grading = false;
  /** How many changes typed commands have made, and how many of them the verdicts take in. */
  #typedChanges = 0;
  #gradedChanges = 0;
  #playback: Playback | null = null;

  /** `changed` is called when `view` changes, `latch` when latched goals are met for the first time. */
  constructor(
    catalogue: LabCatalogue,
    wallClock: WallClock,
    changed: () => void,
    latch: (lab: LabPort, goals: readonly string[]) => void,
    undoSteps: () => readonly Checkpoint[] = () => [],
    isResumed = () => false,
    latestExam: () => ExamResult | null = () => null,
  ) {
    this.catalogue = catalogue;
    this.#wallClock = wallClock;
    this.#changed = changed;
    this.#latch = latch;
    this.#undoSteps = undoSteps;
    this.#isResumed = isResumed;
    this.#latestExam = latestExam;
  }

  get lab(): LabPort | null {
    return this.#lab;
  }

  get view(): Omit<LabView, 'exam'> | null {
    if (this.preview && this.#verdicts.length === 0) return this.preview;
    if (!this.#lab) return null;
    const { id, machines, goals, plannedTiles } = this.#lab;
    // Use the graded world, so that a new answer is never shown beside the verdict on the previous one.
    const world = this.#verdictWorld ?? this.#latest;
    const latest = this.#latest?.lab;
    return {
      id,
      machines,
      goals,
      ...(plannedTiles && { plannedTiles }),
      ...(world && this.#lab.display?.(world)),
      deadline: latest?.deadline,
      isGrading: latest?.handedIn !== undefined && world?.lab?.handedIn === undefined,
      verdicts: this.#trials.complete(this.#verdicts),
      ...(this.#isRechecking && { isRechecking: true }),
      ticks: this.#ticks?.view,
      hints: this.#hints,
    };
  }

  /** The cluster's own activity is graded too, but too often to be announced. */
  get #isRechecking(): boolean {
    return this.#gradedChanges < this.#typedChanges && (this.#grading || this.#firstChange > 0);
  }

  /** The world that the verdicts on screen are about. */
  get graded(): RankedWorld | null {
    if (!this.#lab || !this.#verdictWorld) return null;
    const score = scoreOf(this.#lab.goals, this.#trials.complete(this.#verdicts));
    return { world: this.#verdictWorld, rank: rankOf(score) };
  }

  /** Whether goals are being graded or tried, or the user is typing. Other background work waits for these. */
  get isBusy(): boolean {
    return this.#grading || this.#trials.isRunning || this.#wallClock.now() < this.#lastKey + GRADING_DEBOUNCE_MS;
  }

  /** Loads a lab without opening it. */
  load(id: string): Promise<LabPort> {
    return this.#lab?.id === id ? Promise.resolve(this.#lab) : this.catalogue.load(id);
  }

  /** Loading takes time, in which the user may have gone elsewhere. `isWanted` is asked once the lab is there. */
  async open(id: string, isWanted = () => true): Promise<void> {
    if (this.#lab?.id !== id) {
      const lab = await this.catalogue.load(id);
      if (!isWanted()) return;
      this.#lab = lab;
      this.mode = 'guided';
    }
    this.#clear();
  }

  close(): void {
    this.#lab = null;
    this.#clear();
  }

  /** A new attempt begins without the hints of the last one. */
  forgetHints(): void {
    this.#requested.clear();
    this.#hints = [];
  }

  /** The verdicts on a world say nothing about an unrelated one that replaces it. */
  forgetVerdicts(): void {
    this.#verdicts = [];
    this.#trials.forget();
    this.#ticks = this.#lab ? new Ticks(this.#lab, inSlices(this.#wallClock), this.#changed) : undefined;
    this.#lastGraded = null;
    this.#verdictWorld = null;
    this.#latest = null;
    this.#firstChange = 0;
  }

  text(language: Language, world?: World, mode?: LabMode): string {
    return this.#lab?.text(language, world, mode) ?? '';
  }

  /** Records an intermediate world. A latched goal may hold only briefly and be over by the time goals are graded. */
  observe(world: World): void {
    if (!this.#lab || world.machines === this.#lastObserved) return;
    this.#lastObserved = world.machines;
    this.#intermediate.push(world);
  }

  /** Grades `world` once it has stopped changing, and periodically while a goal is unsettled. */
  watch(world: World): void {
    if (!this.#lab) return;
    this.#latchIntermediate(this.#lab);
    if (this.#grading) return;
    const now = this.#wallClock.now();
    if (world !== this.#latest) {
      // Other goals may depend on one that was just latched.
      const hasLatched = world.lab?.reached !== this.#latest?.lab?.reached;
      if (this.#latest === null || hasLatched || !sameExceptTime(this.#latest, world)) {
        if (this.#firstChange === 0) this.#firstChange = now;
        this.#lastChange = now;
      }
      this.#latest = world;
    }
    if (this.#isGradingDue(now)) void this.grade(world);
  }

  noteChange(change: Change): void {
    this.#typedChanges++;
    this.#ticks?.note(change);
  }

  /** Called on each keystroke. Grading takes several milliseconds, so it waits for a pause in typing. */
  postponeGrading(): void {
    this.#lastChange = this.#wallClock.now();
    this.#lastKey = this.#lastChange;
  }

  async grade(world: World): Promise<void> {
    const lab = this.#lab;
    if (!lab) return;
    this.#grading = true;
    this.#firstChange = 0;
    this.#lastGraded = world;
    const changes = this.#typedChanges;
    // A student who starts typing at once should still learn where they stand.
    const pause = inSlices(this.#wallClock, this.#verdicts.length > 0 ? () => this.#yieldToTyping() : undefined);
    let trials: Promise<void>;
    try {
      const verdicts = await (lab.gradeQuickly?.(world, pause) ?? lab.grade(world, pause));
      if (this.#lab !== lab || this.#lastGraded !== world) return;
      this.#accept(lab, verdicts, world);
      this.#gradedChanges = changes;
      trials = this.#trials.request(world, verdicts, () => lab.grade(world, inSlices(this.#wallClock)));
      this.#updateTicks();
      await this.#refreshHints(lab, world);
    } finally {
      this.#grading = false;
      this.#gradedAt = this.#wallClock.now();
      this.#changed();
    }
    await trials;
    await this.#ticksUpdated;
  }

  async hint(world: World, goal: string | null, step: number): Promise<Hint | null> {
    const lab = this.#lab;
    const hint = lab && (await this.#hintOf(lab, world, goal, step));
    if (lab && hint) {
      this.#requested.set(hint.goal, { steps: hint.step + 1, command: await this.#commandOf(lab, world, hint) });
      await this.#refreshHints(lab, world);
      this.#changed();
    }
    return hint;
  }

  get isTesting(): boolean {
    return this.#exam !== undefined;
  }

  /** Of the running exam, or else the latest. */
  get board(): TileBoard | undefined {
    return this.#runningBoard ?? this.#board;
  }

  set board(board: TileBoard | undefined) {
    this.#board = board;
  }

  /** Rejects if it is cancelled, or another exam begins. The previous exam's trials are then kept. */
  async exam(
    world: World,
    showTiles: (tiles: readonly TestTile[]) => void,
    examine?: (progress: ExamProgress) => Promise<ExamResult>,
  ): Promise<ExamResult> {
    const lab = this.#lab;
    if (!lab) throw new Error('no lab is open');
    this.cancelExam();
    const exam = new AbortController();
    this.#exam = exam;

    // The exam begins at once, so that it is of this very world.
    const following = import('../exam/follow-tiles').then(({ followTiles }) => followTiles(lab, world, showTiles));
    let filled: TileBoard | undefined;
    const progress: ExamProgress = async (...news) => {
      const { board, follow } = await following;
      if (exam.signal.aborted) throw new Error('the test was cancelled');

      filled = board;
      this.#runningBoard = board;
      await follow(...news);
      await this.#wallClock.yieldToEventLoop();
    };

    try {
      const result = await (examine?.(progress) ?? lab.exam(world, progress));
      if (exam.signal.aborted) throw new Error('the test was cancelled');
      if (this.#lab === lab) this.#board = filled;

      return filled ? { ...result, tiles: filled.tiles } : result;
    } finally {
      if (this.#runningBoard === filled) this.#runningBoard = undefined;
      if (this.#exam === exam) this.#exam = undefined;
    }
  }

  cancelExam(): void {
    this.#exam?.abort();
  }

  get playback(): Playback | null {
    return this.#playback;
  }

  /** Whether a recording is moving, and so needs a steady stream of views. */
  get isPlaying(): boolean {
    return !this.#playback?.inject && Boolean(this.#playback?.clock?.speed);
  }

  /** Plays recorded worlds in the topology view, with or without a lab. */
  async play(name: PlaybackName, moments: Moments): Promise<void> {
    const [{ RecordingPlayer }, { Recording }] = await Promise.all([
      import('../playback/player'),
      import('../playback/recording'),
    ]);
    this.show(new RecordingPlayer(new Recording(name, moments), this.#wallClock));
    this.#changed();
  }

  /** Displays any other world in the same way, such as a step of a recorded lecture. */
  show(shown: Playback): void {
    this.endPlayback();
    this.#playback = shown;
  }

  endPlayback(): void {
    this.#playback?.close?.();
    this.#playback = null;
  }

  /** Between two checks. On a slow computer grading takes seconds, and the terminals must answer meanwhile. */
  async #yieldToTyping(): Promise<void> {
    const clock = this.#wallClock;
    await clock.yieldToEventLoop();
    let awaited: number | undefined;
    while (awaited !== this.#lastKey && clock.now() < this.#lastKey + GRADING_DEBOUNCE_MS) {
      awaited = this.#lastKey;
      await clock.sleep(awaited + GRADING_DEBOUNCE_MS - clock.now()).done;
    }
  }

  #updateTicks(): void {
    const world = this.#verdictWorld;
    const verdicts = this.#trials.complete(this.#verdicts);
    if (world) this.#ticksUpdated = this.#ticks?.update(world, verdicts, this.#undoSteps(), this.#isResumed());
    this.#changed();
  }

  #accept(lab: LabPort, verdicts: readonly Verdict[], world: World): void {
    this.#verdicts = verdicts;
    this.#verdictWorld = world;
    const reached = world.lab?.id === lab.id ? world.lab.reached : {};
    const met = new Set(verdicts.filter(({ verdict }) => verdict === 'met').map(({ goal }) => goal));
    const newlyMet = lab.goals.filter(
      ({ id, latched }) => latched && met.has(id) && entryOf(reached, id) === undefined,
    );
    if (newlyMet.length > 0)
      this.#latch(
        lab,
        newlyMet.map(({ id }) => id),
      );
  }

  #hintOf(lab: LabPort, world: World, goal: string | null, step: number): Promise<Hint | null> {
    const failed = this.#latestExam()?.faults.flatMap(({ id, verdict }) => (verdict === 'passed' ? [] : id));
    return lab.hint(world, goal, step, failed);
  }

  /** The command in a hint's last step, which identifies the hint. */
  async #commandOf(lab: LabPort, world: World, { goal, steps }: Hint): Promise<string> {
    const last = await this.#hintOf(lab, world, goal, steps - 1);
    return last?.type ? `${last.type.machine} ${last.type.text}` : '';
  }

  /**
   * Recomputes the requested hints for `world`. A hint that now leads to another command restarts at its first step.
   */
  async #refreshHints(lab: LabPort, world: World): Promise<void> {
    const hints: Hint[] = [];
    for (const goal of [...this.#requested.keys()]) {
      const first = await this.#hintOf(lab, world, goal, 0);
      const command = first && (await this.#commandOf(lab, world, first));
      // Read after the awaits: the user may have requested another step meanwhile.
      const requested = this.#requested.get(goal);
      if (this.#lab !== lab) return;
      if (!first || !requested || command === null) {
        this.#requested.delete(goal);
        continue;
      }
      const steps = command === requested.command ? requested.steps : 1;
      this.#requested.set(goal, { steps, command });
      hints.push(first);
      for (let step = 1; step < steps; step++) {
        const next = await this.#hintOf(lab, world, goal, step);
        if (next) hints.push(next);
      }
    }
    if (this.#lab === lab) this.#hints = hints;
  }

  /** Latches the goals that were met in any intermediate world. */
  #latchIntermediate(lab: LabPort): void {
    const worlds = this.#intermediate;
    this.#intermediate = [];
    const met = new Set(worlds.flatMap((world) => lab.latchedGoalsMet(world)));
    if (met.size > 0) this.#latch(lab, [...met]);
  }

  #isGradingDue(now: number): boolean {
    if (this.#lastGraded === null) return true;
    if (this.#firstChange > 0) {
      return now - this.#lastChange >= GRADING_DEBOUNCE_MS || now - this.#firstChange >= GRADING_DELAY_MS_MAX;
    }
    const verdicts = this.#trials.complete(this.#verdicts);
    return (
      verdicts.some(({ verdict, isChecking }) => verdict === 'unsettled' && !isChecking) &&
      now - this.#gradedAt >= UNSETTLED_MS
    );
  }

  #clear(): void {
    this.#board = undefined;
    this.endPlayback();
    this.#intermediate = [];
    this.#lastObserved = null;
    this.forgetHints();
    this.forgetVerdicts();
  }
}
