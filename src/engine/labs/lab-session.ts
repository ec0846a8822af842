import type { World } from '../../world/world';
import type { WallClock } from '../clock/wall-clock';
import type { ExamResult, Hint, LabCatalogue, LabPort, Language, Verdict } from '../ports';
import { sameExceptTime } from '../timeline/checkpoints';
import type { LabView } from '../views/view';
import type { ExamPlayback } from './exam-playback';

/** Goals are judged so long after the last change of the world ... */
const QUIET_MS = 250;
/** ... or after the first unjudged one. */
const UNJUDGED_MS_MAX = 1_500;
/** An unsettled goal is asked again so often: time alone may settle it. */
const UNSETTLED_MS = 1_000;

/** How much of a goal's hint somebody has asked for, and what it leads to. */
interface Asked {
  readonly rungs: number;
  readonly command: string;
}

type Shown = Pick<ExamPlayback, 'world' | 'view'>;

/** The instructor's desk: the open lab, what its goals say of the present world, and the hints that were asked for. */
export class LabSession {
  readonly catalogue: LabCatalogue;
  readonly #wallClock: WallClock;
  readonly #changed: () => void;
  readonly #note: (lab: LabPort, goals: readonly string[]) => void;
  #lab: LabPort | null = null;
  #verdicts: readonly Verdict[] = [];
  readonly #asked = new Map<string, Asked>();
  #hints: readonly Hint[] = [];
  #judged: World | null = null;
  /** The world that the verdicts are of. */
  #accepted: World | null = null;
  #judgedAt = 0;
  #seen: World | null = null;
  /** Worlds that came by and weren't looked at for moments yet: to keep one is to keep a reference. */
  #passed: World[] = [];
  #lastPassed: World['machines'] | null = null;
  #firstChange = 0;
  #lastChange = 0;
  #judging = false;
  #playback: Shown | null = null;

  /** `changed` is told when `view` has changed, `note` when latched goals were met for the first time. */
  constructor(
    catalogue: LabCatalogue,
    wallClock: WallClock,
    changed: () => void,
    note: (lab: LabPort, goals: readonly string[]) => void,
  ) {
    this.catalogue = catalogue;
    this.#wallClock = wallClock;
    this.#changed = changed;
    this.#note = note;
  }

  get lab(): LabPort | null {
    return this.#lab;
  }

  get view(): Omit<LabView, 'exam'> | null {
    if (!this.#lab) return null;
    const { id, machines, goals } = this.#lab;
    // Of the world that was judged: an answer isn't shown beside the verdict on the one before it.
    const world = this.#accepted ?? this.#seen;
    return {
      id,
      machines,
      goals,
      ...(world && this.#lab.sheet?.(world)),
      verdicts: this.#verdicts,
      hints: this.#hints,
      playback: this.#playback?.view,
    };
  }

  /** Reads a lab without opening it. */
  load(id: string): Promise<LabPort> {
    return this.#lab?.id === id ? Promise.resolve(this.#lab) : this.catalogue.load(id);
  }

  async open(id: string): Promise<LabPort> {
    if (this.#lab?.id === id) {
      this.#forget();
      return this.#lab;
    }
    const lab = await this.catalogue.load(id);
    this.#lab = lab;
    this.#forget();
    return lab;
  }

  close(): void {
    this.#lab = null;
    this.#forget();
  }

  text(language: Language, world?: World): string {
    return this.#lab?.text(language, world) ?? '';
  }

  /** Notes a world that comes by: what must have been so for a moment may be over when goals are judged. */
  pass(world: World): void {
    if (!this.#lab || world.machines === this.#lastPassed) return;
    this.#lastPassed = world.machines;
    this.#passed.push(world);
  }

  /** Judges `world` when it has changed and is quiet, or when something was unsettled. */
  watch(world: World): void {
    if (!this.#lab) return;
    this.#glimpse(this.#lab);
    if (this.#judging) return;
    const now = this.#wallClock.now();
    if (world !== this.#seen) {
      if (this.#seen === null || !sameExceptTime(this.#seen, world)) {
        if (this.#firstChange === 0) this.#firstChange = now;
        this.#lastChange = now;
      }
      this.#seen = world;
    }
    if (this.#due(now)) void this.judge(world);
  }

  /** Somebody types: judging, which takes some milliseconds, waits for a pause. */
  postpone(): void {
    this.#lastChange = this.#wallClock.now();
  }

  async judge(world: World): Promise<void> {
    const lab = this.#lab;
    if (!lab) return;
    this.#judging = true;
    this.#firstChange = 0;
    this.#judged = world;
    try {
      const verdicts = await lab.judge(world);
      if (this.#lab === lab) this.#accept(lab, verdicts, world);
      await this.#refreshHints(lab, world);
    } finally {
      this.#judging = false;
      this.#judgedAt = this.#wallClock.now();
      this.#changed();
    }
  }

  async hint(world: World, goal: string | null, step: number): Promise<Hint | null> {
    const lab = this.#lab;
    const hint = (await lab?.hint(world, goal, step)) ?? null;
    if (lab && hint) {
      this.#asked.set(hint.goal, { rungs: hint.step + 1, command: await commandOf(lab, world, hint) });
      await this.#refreshHints(lab, world);
      this.#changed();
    }
    return hint;
  }

  exam(world: World, progress: (done: number, of: number) => Promise<void>): Promise<ExamResult> {
    if (!this.#lab) return Promise.reject(new Error('no lab is open'));
    return this.#lab.exam(world, progress);
  }

  get playback(): Shown | null {
    return this.#playback;
  }

  /** Has the picture show what a trial of the exam does to a copy of the world. */
  async playTrial(world: World, trial: string): Promise<void> {
    const lab = this.#lab;
    const { ExamPlayback } = await import('./exam-playback');
    const moments = await lab?.film(world, trial);
    if (moments && this.#lab === lab) this.#playback = new ExamPlayback(trial, moments, this.#wallClock);
    this.#changed();
  }

  /** The same of any other world: a lecturer's, which is of no trial. */
  show(shown: Shown): void {
    this.#playback = shown;
  }

  endPlayback(): void {
    this.#playback = null;
  }

  #accept(lab: LabPort, verdicts: readonly Verdict[], world: World): void {
    this.#verdicts = verdicts;
    this.#accepted = world;
    const reached = world.lab?.id === lab.id ? world.lab.reached : {};
    const met = new Set(verdicts.filter(({ verdict }) => verdict === 'met').map(({ goal }) => goal));
    const newly = lab.goals.filter(({ id, latched }) => latched && met.has(id) && reached[id] === undefined);
    if (newly.length > 0)
      this.#note(
        lab,
        newly.map(({ id }) => id),
      );
  }

  /** Hints speak of the world as it is. Where another thing is to be done now, its hint begins with the first rung. */
  async #refreshHints(lab: LabPort, world: World): Promise<void> {
    const hints: Hint[] = [];
    for (const goal of [...this.#asked.keys()]) {
      const first = await lab.hint(world, goal, 0);
      const command = first && (await commandOf(lab, world, first));
      // Somebody may have asked for more meanwhile.
      const asked = this.#asked.get(goal);
      if (this.#lab !== lab) return;
      if (!first || !asked || command === null) {
        this.#asked.delete(goal);
        continue;
      }
      const rungs = command === asked.command ? asked.rungs : 1;
      this.#asked.set(goal, { rungs, command });
      hints.push(first);
      for (let step = 1; step < rungs; step++) {
        const next = await lab.hint(world, goal, step);
        if (next) hints.push(next);
      }
    }
    if (this.#lab === lab) this.#hints = hints;
  }

  /** Looks for what must have been so for a moment in the worlds that came by. */
  #glimpse(lab: LabPort): void {
    const passed = this.#passed;
    this.#passed = [];
    const met = new Set(passed.flatMap((world) => lab.glimpse(world)));
    if (met.size > 0) this.#note(lab, [...met]);
  }

  #due(now: number): boolean {
    if (this.#judged === null) return true;
    if (this.#firstChange > 0) {
      return now - this.#lastChange >= QUIET_MS || now - this.#firstChange >= UNJUDGED_MS_MAX;
    }
    return this.#verdicts.some(({ verdict }) => verdict === 'unsettled') && now - this.#judgedAt >= UNSETTLED_MS;
  }

  #forget(): void {
    this.#playback = null;
    this.#passed = [];
    this.#lastPassed = null;
    this.#verdicts = [];
    this.#asked.clear();
    this.#hints = [];
    this.#judged = null;
    this.#accepted = null;
    this.#seen = null;
    this.#firstChange = 0;
  }
}

/** What the last rung of a hint says to type: what tells one hint from another. */
async function commandOf(lab: LabPort, world: World, { goal, steps }: Hint): Promise<string> {
  const last = await lab.hint(world, goal, steps - 1);
  return last?.type ? `${last.type.machine} ${last.type.text}` : '';
}
