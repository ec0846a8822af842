import { entryOf } from '../../kernel/records';
import { toolsField } from '../../kernel/tool-set';
import { countedGoals, metCount, scoreOf } from '../../lab/grading/score';
import type { World } from '../../world/world';
import type { WallClock } from '../clock/wall-clock';
import { isPlaceholder } from '../clusters/cluster';
import { ClusterList } from '../clusters/cluster-list';
import { isEmpty } from '../clusters/contents';
import { EarlierSandbox } from '../clusters/earlier-sandbox';
import type { ExamResult } from '../ports';
import { type Branch, isCopy, isUntouched } from '../replay/input-log';
import { type Checkpoint, Checkpoints } from '../timeline/checkpoints';
import type { LabView, SavingView } from '../view';
import { Autosave, type WorkStamp, type WriteKind } from './autosave';
import { disasterMarks } from './disaster-marks';
import { JournalWriter } from './journal-writer';
import { LabProgress } from './lab-progress';
import { examineeOf, type Marks } from './marks';
import { migrateTest } from './migrate-stored';
import type { SavePoint, Snapshot } from './save-point';
import type { Extras, SavedWork } from './saved-work';
import type { LabState, WorldStore } from './world-store';

export interface PersistenceOptions {
  readonly store: WorldStore;
  readonly wallClock: WallClock;
  /** Unlike a snapshot, this is cheap, and valid within a turn. */
  readonly present: () => Pick<WorkStamp, 'world' | 'branch' | 'editors'>;
  readonly savePoint: SavePoint;
  /** Ends a world's sessions. */
  readonly close: (world: World) => World;
  /** Called with the undo steps of an earlier visit, once they are read. */
  readonly onUndoRestored: (undo: readonly Checkpoint[]) => void;
  /** Called when something that the page displays has changed. */
  readonly changed: () => void;
}

/**
 * Preserves the user's work between visits: the current world, its undo steps and exam result, and the state of other
 * labs and clusters. The undo steps and exam result (the "extras") are stored separately from the world, under the key `beside`.
 */
export class Persistence {
  readonly autosave: Autosave;
  readonly progress: LabProgress;
  readonly checkpoints = new Checkpoints();
  readonly clusters = new ClusterList();
  readonly earlierSandbox: EarlierSandbox;
  readonly #options: PersistenceOptions;
  readonly #journal: JournalWriter;
  /** Whose work the open lab holds; see `LabState`. */
  learner: number | undefined;
  #exam: ExamResult | null = null;
  #actions = 0;
  #storedMarks: Marks | undefined;
  #storedClusters = this.clusters.all;
  #extrasUpdates: SavedWork['updates'] = [];
  #restoring: Promise<void> | undefined;
  #isRestored = false;

  constructor(options: PersistenceOptions) {
    this.#options = options;
    const { store, wallClock, changed } = options;
    this.#journal = new JournalWriter(store);
    this.autosave = new Autosave({
      wallClock,
      changed,
      stamp: () => ({ ...options.present(), ...this.#extras, actions: this.#actions, clusters: this.clusters.all }),
      write: (kind) => this.#write(kind),
      wantsCheckpoint: () => this.#journal.isLong,
    });
    this.progress = new LabProgress(store, () => this.autosave.mayWrite);
    this.earlierSandbox = new EarlierSandbox(this.clusters, this.progress, options.close);
  }

  get view(): SavingView {
    return this.autosave.view;
  }

  /** Whether the undo steps, test result and marks of the previous visit have been read. */
  get isRestored(): boolean {
    return this.#isRestored;
  }

  get #extras(): Extras {
    return { undo: this.checkpoints.all, redo: this.checkpoints.undone, exam: this.#exam, learner: this.learner };
  }

  /** The open lab's or cluster's, as a later visit will find it. Call `restore` first. */
  get state(): LabState {
    const { closedWorld, moment } = this.#options.savePoint.latest;
    return { world: closedWorld, moment, ...this.#extras };
  }

  get exam(): ExamResult | null {
    return this.#exam;
  }

  setExam(exam: ExamResult | null): void {
    this.#exam = exam;
  }

  /** Gives the open lab's work, if it has no owner, to a learner, with its exam clock and sittings. Call `restore` first. */
  claim(world: World, learner: number): void {
    if (this.learner !== undefined) return;

    this.learner = learner;
    if (world.lab) this.progress.moveExam(world.lab.id, examineeOf(undefined, world), examineeOf(learner, world));
  }

  /** Takes over the journal of the previous visit, which has this many records. */
  continueJournal(records: number, updates: SavedWork['updates'] = []): void {
    this.#journal.records = records;
    this.#extrasUpdates = updates;
  }

  /** The world and its log as they would be saved now. */
  snapshot(): Promise<Snapshot> {
    return this.#options.savePoint.use((snapshot) => snapshot);
  }

  /** Counts a user action that may have changed the world. Only valid between two turns. */
  noteAction(): void {
    this.#actions++;
  }

  /** Reads the extras, and the marks if they are still unread, once. Deferred until after the first prompt. */
  restore(lab: string | null): Promise<void> {
    this.#restoring ??= this.#restore(lab);
    return this.#restoring;
  }

  async #restore(lab: string | null): Promise<void> {
    const [stored] = await Promise.all([this.#options.store.read('beside'), this.progress.loadMarks()]).catch(() => []);
    if (stored?.lab === lab) {
      const extras = this.#extrasUpdates.reduce<Extras>((before, update) => update(before), stored);
      const undo = this.earlierSandbox.ownSteps(extras.undo);
      this.checkpoints.prepend(undo, extras.redo);
      this.#options.onUndoRestored(undo);
      this.#exam ??= migrateTest(extras.exam, extras.undo);
      this.learner ??= extras.learner;
    }

    await this.earlierSandbox.convertStored();

    this.#extrasUpdates = [];
    this.#isRestored = true;
    this.#options.changed();
  }

  /** Records the progress in the open lab. */
  mark(
    lab: Pick<LabView, 'id' | 'goals' | 'verdicts' | 'trials' | 'passMark' | 'plannedTiles'> | null,
    log: Branch,
    tools?: World['tools'],
  ): void {
    if (!lab || lab.verdicts.length === 0) return;
    // Until the stored test has been read, its tiles would seem gone.
    if (lab.plannedTiles && !this.#isRestored) return;

    const score = scoreOf(lab.goals, lab.verdicts, lab.trials, this.exam, lab.passMark);
    const done = score.passed;
    // Just after a reset, the verdicts are still those of the previous attempt.
    const isChallenge = done && entryOf(this.progress.marks, lab.id)?.attempt === 'challenge' && !isUntouched(log);
    this.progress.mark(lab.id, {
      met: metCount(lab.goals, lab.verdicts, this.exam?.passed ?? false),
      of: countedGoals(lab.goals).length,
      done,
      examPassed: this.exam?.passed ?? false,
      ...(!isUntouched(log) && !isCopy(log) && { best: score }),
      ...(isChallenge && { challenge: true }),
      ...(lab.plannedTiles && disasterMarks(lab.plannedTiles, this.exam, this.checkpoints)),
      ...(done && !isUntouched(log) && toolsField(tools)),
    });
  }

  /** Stores the state of the lab `from`, or else of the open cluster, and adopts the undo steps and exam result of `to`. Call `restore` first. */
  switchLab(from: string | null, to: Omit<LabState, 'world'>): void {
    const { state } = this;
    const { open } = this.clusters;

    if (open && isPlaceholder(open) && isEmpty(state)) {
      this.clusters.remove(open.id);
      this.progress.drop(open.id);
    } else {
      this.progress.put(open?.id ?? from, state);
    }

    this.learner = to.learner;
    this.checkpoints.replace(to.undo, to.redo);
    this.setExam(to.exam);
  }

  /** Starts any write that is due. */
  watch(): void {
    this.checkpoints.trim();
    this.autosave.watch();
  }

  /** Writes everything now, so that even a power cut can't undo it. `lab` is the open one. */
  async flush(lab: string | null): Promise<void> {
    await this.restore(lab);
    // Lets the turn under way end.
    await this.snapshot();
    await this.autosave.flush();
  }

  async #write(kind: WriteKind): Promise<WorkStamp> {
    const { present, savePoint } = this.#options;
    // Or the undo steps of the previous visit would be overwritten.
    if (!this.#isRestored) await this.restore(present().world.lab?.id ?? null);

    const { world, closedWorld, moment, editors } = savePoint.latest;
    const extras = this.#extras;
    const clusters = this.clusters.all;
    const stamp = { ...extras, world, branch: moment.branch, editors, actions: this.#actions, clusters };
    const work = { ...extras, world: closedWorld, moment, cluster: this.clusters.open?.id };
    const unwritten = { ...this.progress.unwritten, ...(clusters !== this.#storedClusters && { clusters }) };
    const { marks, ...labs } = unwritten;

    if (kind === 'append') await this.#journal.append(work, marks === this.#storedMarks ? labs : unwritten);
    else await this.#journal.checkpoint(work, unwritten, kind === 'strict' ? kind : undefined);

    this.#storedMarks = marks;
    this.#storedClusters = clusters;
    this.progress.written(unwritten);
    return stamp;
  }
}
