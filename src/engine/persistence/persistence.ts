import type { World } from '../../world/world';
import type { WallClock } from '../clock/wall-clock';
import type { ExamResult } from '../ports';
import type { Moment } from '../replay/input-log';
import { type Checkpoint, Checkpoints } from '../timeline/checkpoints';
import type { LabView, SavingView } from '../views/view';
import { Autosave } from './autosave';
import { LabProgress } from './lab-progress';
import { serializeWorld } from './world-size';
import type { LabState, WorldStore } from './world-store';
import type { WriteLock } from './write-lock';

/** Undo steps are written when nothing was done for so long: there are more of them than of the world. */
const QUIET_MS = 2_000;
const AGAIN_MS = 5_000;

export interface PersistenceOptions {
  readonly store: WorldStore;
  readonly wallClock: WallClock;
  /** The present world as it would be if the page were closed now. */
  readonly closed: () => World;
  /** Its place in the log, which it has only between two turns ... */
  readonly moment: () => Moment;
  /** ... where this does what it is given. */
  readonly between: <R>(act: () => R) => Promise<R>;
  /** Told of undo steps of an earlier visit. */
  readonly recalled: (undo: readonly Checkpoint[]) => void;
  /** The world of a saved text; null where it is none. */
  readonly parse: (text: string) => World | null;
  /** Has another tab's world go on here. */
  readonly adopt: (work: LabState) => void;
  /** Told when something has changed that the page shows. */
  readonly changed: () => void;
}

/** Sees to it that no work is lost: undo steps and the exam of the present world, work in other labs, all of it between visits. */
export class Persistence {
  readonly autosave: Autosave;
  readonly progress: LabProgress;
  readonly checkpoints = new Checkpoints();
  readonly #options: PersistenceOptions;
  #exam: ExamResult | null = null;
  /** The newest undo step and the exam in the store; undefined until they were read. */
  #beside: readonly [Checkpoint | null, ExamResult | null] | undefined;
  /** How their last write fares. */
  #besideWrite: 'begun' | 'done' | 'refused' = 'done';
  /** Wall time from which they may be written. */
  #besideDue = 0;
  /** The newest undo step of the present work when this tab took it up, and the labs in which it has done something since. */
  #found: Checkpoint | null = null;
  readonly #workedIn = new Set<string | null>();

  constructor(options: PersistenceOptions) {
    this.#options = options;
    const { store, wallClock, closed, moment, between, changed } = options;
    const print = () =>
      between(() => {
        const current = serializeWorld(closed());
        return { ...this.progress.unwritten, current, way: { moment: moment(), length: current.length } };
      });
    this.autosave = new Autosave({
      store,
      wallClock,
      changed,
      print,
      written: (values) => this.progress.written(values),
    });
    this.progress = new LabProgress(store, () => this.autosave.mayWrite);
  }

  /** "Saved" waits for the undo steps too: a write that begins when the tab is closed may not end. */
  get view(): SavingView {
    const { view } = this.autosave;
    const waits = this.#besideWrite === 'done' ? this.#hasNewBeside() : this.#besideWrite === 'begun';
    return view.state === 'saved' && waits ? { ...view, state: 'unsaved' } : view;
  }

  get exam(): ExamResult | null {
    return this.#exam;
  }

  setExam(exam: ExamResult | null): void {
    this.#exam = exam;
    this.#besideDue = 0;
  }

  /** Waits for this tab's turn to write. `opened`: the saved world that it began with. */
  async acquire(writeLock: WriteLock, opened: string | null): Promise<void> {
    if (!(await writeLock.wasFree)) {
      this.autosave.suspend('other-tab');
      await writeLock.acquired;
      const text = await this.#options.store.read('current').catch(() => null);
      const world = text === null || text === opened ? null : this.#options.parse(text);
      if (world) await this.#inherit(world, text?.length);
      this.autosave.takeOver();
    }
    this.autosave.begin();
  }

  /** Another tab has gone. Lab by lab its work goes on here, or stands before all undo steps where something was done here too. */
  async #inherit(world: World, length?: number): Promise<void> {
    const { store, closed, adopt } = this.#options;
    const { progress, checkpoints } = this;
    const [beside, way] = await Promise.all([store.read('beside'), store.read('way'), progress.readMarks()]).catch(
      () => [],
    );
    const moment = way?.length === length ? way?.moment : undefined;
    const asStep = (work: LabState | null) =>
      work ? [{ label: 'other tab', world: work.world, moment: work.moment }] : [];
    const [open, theirLab] = [closed().lab?.id ?? null, world.lab?.id ?? null];
    const ours = progress.takeAll();
    progress.putAway(theirLab, { world, moment, undo: [], exam: null, ...(beside?.lab === theirLab && beside) });
    for (const [lab, work] of ours) {
      if (lab !== open && this.#workedIn.has(lab))
        progress.putAway(lab, { ...work, undo: [...asStep(await progress.find(lab)), ...work.undo] });
    }
    const theirs = await progress.find(open);
    if (this.#workedIn.has(open) || checkpoints.newest !== this.#found) checkpoints.putBefore(asStep(theirs));
    else if (theirs) {
      this.#takeUp(theirs);
      adopt(theirs);
    }
  }

  /** The page has done something that may change what is worth keeping. */
  noteAction(): void {
    this.#besideDue = this.#options.wallClock.now() + QUIET_MS;
    this.autosave.noteAction();
  }

  /** What belongs to the present world and was left in the store; comes behind the first prompt. */
  async restore(lab: string | null): Promise<void> {
    if (this.#beside) return;
    this.#beside = [null, null];
    const [beside] = await Promise.all([this.#options.store.read('beside'), this.progress.readMarks()]).catch(() => []);
    if (beside?.lab === lab) {
      this.checkpoints.putBefore(beside.undo);
      this.#options.recalled(beside.undo);
      this.#exam ??= beside.exam;
      this.#found = beside.undo.at(-1) ?? null;
      this.#beside = [this.#found, beside.exam];
    }
    this.#options.changed();
  }

  /** Notes how far the visitor has come in the open lab. */
  mark(lab: Pick<LabView, 'id' | 'goals' | 'verdicts'> | null): void {
    if (!lab || lab.verdicts.length === 0) return;
    const met = new Set(lab.verdicts.filter(({ verdict }) => verdict === 'met').map(({ goal }) => goal));
    this.progress.mark(lab.id, {
      met: met.size,
      of: lab.goals.length,
      done: lab.goals.every(({ id, level }) => level !== 'required' || met.has(id)),
      examPassed: this.exam?.passed ?? false,
    });
  }

  /** Leaves the present world of a lab as it is, and goes on with another work. What was left in the store must have been recalled. */
  switchLab(from: string | null, to: Omit<LabState, 'world'>): void {
    this.progress.putAway(from, {
      world: this.#options.closed(),
      undo: this.checkpoints.all,
      exam: this.#exam,
      moment: this.#options.moment(),
    });
    if (this.checkpoints.newest !== this.#found) this.#workedIn.add(from);
    this.#takeUp(to);
  }

  #takeUp({ undo, exam }: Omit<LabState, 'world'>): void {
    this.checkpoints.replace(undo);
    this.#found = this.checkpoints.newest;
    this.setExam(exam);
  }

  /** Tells which world is the present one, whenever there is time. */
  watch(world: World, lab: string | null): void {
    this.autosave.watch(world);
    this.checkpoints.lighten();
    if (this.#options.wallClock.now() >= this.#besideDue) void this.#writeBeside(lab);
  }

  /** The page is being hidden, perhaps for good. */
  async flush(lab: string | null): Promise<void> {
    await Promise.all([this.autosave.write(), this.#writeBeside(lab)]);
  }

  #hasNewBeside(): boolean {
    const [newest = null, exam = null] = this.#beside ?? [];
    return newest !== this.checkpoints.newest || exam !== this.#exam;
  }

  async #writeBeside(lab: string | null): Promise<void> {
    const { newest, all } = this.checkpoints;
    if (!this.#beside || !this.autosave.mayWrite || !this.#hasNewBeside()) return;
    const before = this.#beside;
    this.#beside = [newest, this.#exam];
    this.#besideWrite = 'begun';
    try {
      await this.#options.store.write({ beside: { lab, undo: all, exam: this.#exam } });
      this.#besideWrite = 'done';
    } catch (error) {
      // The saver tells of a store that can't be written.
      if (!(error instanceof Error)) throw error;
      this.#besideWrite = 'refused';
      this.#beside = before;
      this.#besideDue = this.#options.wallClock.now() + AGAIN_MS;
    }
    this.#options.changed();
  }
}
