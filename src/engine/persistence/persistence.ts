import { entryOf } from '../../kernel/records';
import { toolsField } from '../../kernel/tool-set';
import { goalsToReach, scoreOf } from '../../lab/grading/score';
import type { World } from '../../world/world';
import type { WallClock } from '../clock/wall-clock';
import type { ExamResult } from '../ports';
import { type Branch, isCopy, isUntouched, type Moment } from '../replay/input-log';
import { type Checkpoint, Checkpoints } from '../timeline/checkpoints';
import type { LabView, SavingView } from '../view';
import { Autosave } from './autosave';
import { LabProgress, slotOf } from './lab-progress';
import { examineeOf } from './marks';
import type { SavePoint, Snapshot } from './save-point';
import { serializeWorld } from './world-size';
import type { LabState, WorldStore } from './world-store';
import type { WriteLock } from './write-lock';

/** Undo steps are written after this long without an action. They are larger than the world, so they wait longer. */
const UNDO_SAVE_DEBOUNCE_MS = 2_000;
const RETRY_MS = 5_000;

export interface PersistenceOptions {
  readonly store: WorldStore;
  readonly wallClock: WallClock;
  /** The current world with all terminals closed, as a later visit will find it. */
  readonly closedWorld: () => World;
  /** The current position in the input log. Only valid between two turns. */
  readonly moment: () => Moment;
  readonly savePoint: SavePoint;
  /** Called with the undo steps of an earlier visit, once they are read. */
  readonly onUndoRestored: (undo: readonly Checkpoint[]) => void;
  /** Parses a saved world; null if it is unreadable. */
  readonly parse: (text: string) => World | null;
  /** Installs the world that another tab left behind. */
  readonly adopt: (state: LabState) => void;
  /** Called when something that the page displays has changed. */
  readonly changed: () => void;
}

/**
 * Preserves the user's work between visits: the current world, its undo steps and exam result, and the state of other
 * labs. The undo steps and exam result (the "extras") are stored separately from the world, under the key `beside`.
 */
export class Persistence {
  readonly autosave: Autosave;
  readonly progress: LabProgress;
  readonly checkpoints = new Checkpoints();
  readonly #options: PersistenceOptions;
  /** Whose work the open lab holds; see `LabState`. */
  learner: number | undefined;
  #exam: ExamResult | null = null;
  /** The newest undo step, exam result and learner in the store; undefined until they have been read. */
  #storedExtras: readonly [Checkpoint | null, ExamResult | null, number?] | undefined;
  /** The lab that the stored extras name. A later visit ignores those of another lab, however alike they are. */
  #storedLab: string | null | undefined;
  #restoring: Promise<void> | undefined;
  #extrasWrite: 'pending' | 'done' | 'failed' = 'done';
  /** Wall-clock time from which the extras may be written. */
  #extrasDue = 0;
  /** The newest undo step when this tab opened the current lab. Any newer step means that this tab changed it. */
  #baseline: Checkpoint | null = null;
  readonly #modifiedLabs = new Set<string | null>();

  constructor(options: PersistenceOptions) {
    this.#options = options;
    const { store, wallClock, savePoint, changed } = options;
    const serialize = () =>
      savePoint.use(({ closedWorld, moment }) => {
        const current = serializeWorld(closedWorld);
        return { ...this.progress.unwritten, current, way: { moment, length: current.length } };
      });
    this.autosave = new Autosave({
      store,
      wallClock,
      changed,
      serialize,
      written: (values) => this.progress.written(values),
    });
    this.progress = new LabProgress(store, () => this.autosave.mayWrite);
  }

  /** "Saved" waits for the undo steps too, because a write that starts as the tab closes may not finish. */
  get view(): SavingView {
    const { view } = this.autosave;
    const isPending = this.#extrasWrite === 'done' ? this.#hasUnsavedExtras() : this.#extrasWrite === 'pending';
    return view.state === 'saved' && isPending ? { ...view, state: 'unsaved' } : view;
  }

  get exam(): ExamResult | null {
    return this.#exam;
  }

  setExam(exam: ExamResult | null): void {
    this.#exam = exam;
    this.#extrasDue = 0;
  }

  /** Gives the open lab's work, if it has no owner, to a learner, with its exam clock and sittings. Call `restore` first. */
  claim(world: World, learner: number): void {
    if (this.learner !== undefined) return;

    this.learner = learner;
    this.#extrasDue = 0;
    if (world.lab) this.progress.moveExam(world.lab.id, examineeOf(undefined, world), examineeOf(learner, world));
  }

  /** Waits for the write lock, then starts saving. `opened` is the saved text that this tab started from. */
  async acquire(writeLock: WriteLock, opened: string | null): Promise<void> {
    if (!(await writeLock.wasFree)) {
      this.autosave.suspend('other-tab');
      await writeLock.acquired;
      const text = await this.#options.store.read('current').catch(() => null);
      const world = text === null || text === opened ? null : this.#options.parse(text);
      if (world) await this.#mergeClosedTab(world, text?.length);
      this.autosave.takeOver();
    }
    this.autosave.start();
  }

  /**
   * Takes over the work of a tab that has closed. For each lab, its world replaces this tab's, unless this tab also
   * changed the lab. In that case its world becomes the oldest undo step.
   */
  async #mergeClosedTab(world: World, length?: number): Promise<void> {
    const { store, closedWorld, adopt } = this.#options;
    const { progress, checkpoints } = this;
    const [extras, log] = await Promise.all([store.read('beside'), store.read('way')]).catch(() => []);
    const moment = log?.length === length ? log?.moment : undefined;
    const asStep = (state: LabState | null) =>
      state ? [{ label: 'other tab', world: state.world, moment: state.moment }] : [];
    const [open, theirLab] = [closedWorld().lab?.id ?? null, world.lab?.id ?? null];
    const findOwn = async (lab: string | null, learner?: number) => {
      const state = await progress.find(lab);
      if (state?.learner === undefined || learner === undefined || state.learner === learner) return state;
      progress.put(slotOf(lab, state.learner), state);
      return null;
    };
    const ours = progress.takeAll();
    progress.put(theirLab, { world, moment, undo: [], exam: null, ...(extras?.lab === theirLab && extras) });
    for (const [lab, state] of ours) {
      if (lab !== open && this.#modifiedLabs.has(lab))
        progress.put(lab, { ...state, undo: [...asStep(await findOwn(lab, state.learner)), ...state.undo] });
    }
    const theirs = await findOwn(open, this.learner);
    // Read last: beside this tab's running exam, the marks of a finished one would start another sitting.
    await progress.readMarks().catch(() => {});
    this.#storedLab = undefined;
    this.learner ??= theirs?.learner;
    if (this.#modifiedLabs.has(open) || checkpoints.newest !== this.#baseline) checkpoints.prepend(asStep(theirs));
    else if (theirs) {
      this.#adoptExtras({ ...theirs, learner: this.learner });
      adopt(theirs);
    }
  }

  /** The world and its log as they would be saved now. */
  snapshot(): Promise<Snapshot> {
    return this.#options.savePoint.use((snapshot) => snapshot);
  }

  /** Counts a user action that may have changed the world. */
  noteAction(): void {
    this.#extrasDue = this.#options.wallClock.now() + UNDO_SAVE_DEBOUNCE_MS;
    this.autosave.noteAction();
  }

  /** Reads the extras, and the marks if they are still unread, once. Deferred until after the first prompt. */
  restore(lab: string | null): Promise<void> {
    this.#restoring ??= this.#restore(lab);
    return this.#restoring;
  }

  async #restore(lab: string | null): Promise<void> {
    this.#storedExtras = [null, null];
    this.#storedLab = lab;
    const [extras] = await Promise.all([this.#options.store.read('beside'), this.progress.loadMarks()]).catch(() => []);
    if (extras?.lab === lab) {
      this.checkpoints.prepend(extras.undo);
      this.#options.onUndoRestored(extras.undo);
      this.#exam ??= extras.exam;
      this.#baseline = extras.undo.at(-1) ?? null;
      this.learner ??= extras.learner;
      this.#storedExtras = [this.#baseline, extras.exam, extras.learner];
    }
    this.#options.changed();
  }

  /** Records the progress in the open lab. */
  mark(
    lab: Pick<LabView, 'id' | 'goals' | 'verdicts' | 'trials' | 'passMark'> | null,
    log: Branch,
    tools?: World['tools'],
  ): void {
    if (!lab || lab.verdicts.length === 0) return;
    const met = new Set(lab.verdicts.filter(({ verdict }) => verdict === 'met').map(({ goal }) => goal));
    const goals = goalsToReach(lab.goals);
    const score = scoreOf(lab.goals, lab.verdicts, lab.trials, this.exam, lab.passMark);
    const done = score.passed;
    // Just after a reset, the verdicts are still those of the previous attempt.
    const isChallenge = done && entryOf(this.progress.marks, lab.id)?.attempt === 'challenge' && !isUntouched(log);
    this.progress.mark(lab.id, {
      met: goals.filter(({ id }) => met.has(id)).length,
      of: goals.length,
      done,
      examPassed: this.exam?.passed ?? false,
      ...(!isUntouched(log) && !isCopy(log) && { best: score }),
      ...(isChallenge && { challenge: true }),
      ...(done && !isUntouched(log) && toolsField(tools)),
    });
  }

  /** Stores the state of the lab `from` and adopts the undo steps and exam result of `to`. Call `restore` first. */
  switchLab(from: string | null, to: Omit<LabState, 'world'>): void {
    this.progress.put(from, {
      world: this.#options.closedWorld(),
      undo: this.checkpoints.all,
      exam: this.#exam,
      moment: this.#options.moment(),
      learner: this.learner,
    });
    if (this.checkpoints.newest !== this.#baseline) this.#modifiedLabs.add(from);
    this.#adoptExtras(to);
  }

  #adoptExtras({ undo, exam, learner }: Omit<LabState, 'world'>): void {
    this.learner = learner;
    this.checkpoints.replace(undo);
    this.#baseline = this.checkpoints.newest;
    this.setExam(exam);
  }

  /** Sets the current world, and starts any writes that are due. */
  watch(world: World, lab: string | null): void {
    this.autosave.watch(world);
    this.checkpoints.trim();
    if (this.#options.wallClock.now() >= this.#extrasDue) void this.#writeExtras(lab);
  }

  /** Writes everything now. Called when the page is hidden, since it may be closing. */
  async flush(lab: string | null): Promise<void> {
    await Promise.all([this.autosave.write(), this.#writeExtras(lab)]);
  }

  #hasUnsavedExtras(): boolean {
    const [newest = null, exam = null, learner] = this.#storedExtras ?? [];
    return newest !== this.checkpoints.newest || exam !== this.#exam || learner !== this.learner;
  }

  async #writeExtras(lab: string | null): Promise<void> {
    const { newest, all } = this.checkpoints;
    if (!this.#storedExtras || !this.autosave.mayWrite) return;
    if (lab === this.#storedLab && !this.#hasUnsavedExtras()) return;

    const before = this.#storedExtras;
    this.#storedExtras = [newest, this.#exam, this.learner];
    this.#storedLab = lab;
    this.#extrasWrite = 'pending';
    try {
      await this.#options.store.write({ beside: { lab, undo: all, exam: this.#exam, learner: this.learner } });
      this.#extrasWrite = 'done';
    } catch (error) {
      // Autosave reports storage errors.
      if (!(error instanceof Error)) throw error;
      this.#extrasWrite = 'failed';
      this.#storedExtras = before;
      this.#storedLab = undefined;
      this.#extrasDue = this.#options.wallClock.now() + RETRY_MS;
    }
    this.#options.changed();
  }
}
