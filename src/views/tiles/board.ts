import type { Trial } from '../../lab/format/model';
import { stagedIn } from '../../lab/grading/disasters/stages';
import type { Attempt, TrialResult, TriedTrial } from '../../lab/grading/trial';
import type { Translated } from '../../text/translated';
import { disasterTile, withOpenTile } from './disaster-tile';
import { OUTCOMES } from './messages';
import { failedOutcome, passedOutcome, recoveredOutcome, unscoredOutcome } from './outcome';
import { PICTURE_OF_KIND } from './pictures';
import { derivedTile, derivedTileId, type PlannedTile, planTiles } from './plan';
import { serviceTiles } from './service-tiles';
import { type FaultPicture, type TestTile, UNNAMED_STEPS, type UnnamedStep } from './tile-view';

/** What a tile plays. */
export interface Replay {
  readonly trial: string;
  readonly title?: Translated;
  /** Absent without a verdict, as for a derived trial whose promise may still be broken. */
  readonly result?: TrialResult;
  readonly moments: Attempt['moments'];
  /** Its goals are to return after the last moment, if they haven't yet. */
  readonly awaited?: Trial['promise'];
}

/** The run that a tile tells of. */
interface Shown extends Pick<TestTile, 'outcome' | 'outageMs'> {
  readonly picture?: FaultPicture;
  readonly replay?: Replay;
}

interface Slot {
  readonly plan: PlannedTile;
  passes: number;
  /** The pass with the longest outage. */
  passed?: Shown & { readonly downtimeMs: number; readonly isUnscored?: true };
  readonly failures: (Shown & { readonly trial: string; readonly isUnjudged?: boolean })[];
}

const slotOf = (plan: PlannedTile): Slot => ({ plan, passes: 0, failures: [] });

/** A promise stops at its first failure, which leaves its other faults open. The fallbacks come after all of them. */
const hasStoppedEarly = ({ result, derivedKind }: Attempt) => result.verdict === 'failed' && derivedKind !== 'fallback';

/** A look at the cluster as it stands leaves nothing to watch. */
function replayOf({ result, scenario, actions, moments, isUnjudged }: Attempt): Replay | undefined {
  const hasHappened = moments.length > 1 && (result.watchedMs > 0 || actions.length > 0 || scenario !== undefined);
  if (!hasHappened) return undefined;

  const trial = result.id;
  return isUnjudged ? { trial, title: scenario ?? result.title, moments } : { trial, title: scenario, result, moments };
}

/** The tiles of one test, which are filled as its trials end. The order in which they end doesn't matter. */
export class TileBoard {
  readonly #trials: readonly Trial[];
  readonly #slots: Slot[];
  readonly #ended = new Map<string, Attempt>();
  /** The derived trials that have passed without a tile. */
  readonly #unshown: Pick<TriedTrial, 'trial' | 'kind'>[] = [];
  #locked: readonly Trial[];

  constructor(trials: readonly Trial[]) {
    this.#trials = trials;
    this.#slots = planTiles(trials).map(slotOf);
    this.#locked = stagedIn(trials).slice(1);
  }

  get tiles(): TestTile[] {
    const tiles = this.#slots.flatMap((slot) => {
      const tile = this.#disasterTile(slot) ?? this.#tileOf(slot);
      return serviceTiles(tile, this.#ended.get(tile.id)?.services);
    });
    return withOpenTile(tiles, stagedIn(this.#trials));
  }

  /** The test plays this many of the lab's trials, as far as it knows yet. The last disasters are the ones left out. */
  unlock(count: number): void {
    const staged = stagedIn(this.#trials);
    this.#locked = staged.slice(staged.length - (this.#trials.length - count));
  }

  /** By the id of a tile, or of a trial that has ended. */
  replay(id: string): Replay | undefined {
    const attempt = this.#ended.get(id);
    if (attempt) return replayOf(attempt);

    const slot = this.#slots.find(({ plan }) => plan.id === id);
    return slot && this.#shownIn(slot)?.replay;
  }

  /** A derived trial has passed. Those that only prepare the next fault have no tile. */
  addDerived({ trial, kind, isPreparation, title, downtimeMs = 0, moments, recovered, isUnscored }: TriedTrial): void {
    const slot = this.#slots.find(({ plan }) => plan.id === derivedTileId(kind) && plan.trials.includes(trial));
    if (slot && recovered) this.#addRecovery(slot, this.#trial(trial), recovered);
    if (!slot) this.#unshown.push({ trial, kind });
    if (!slot || isPreparation) return;

    slot.passes++;
    if (!moments || !this.#isWorst(slot, trial, downtimeMs)) return;

    const replay =
      moments.length > 1
        ? { trial, title, moments, awaited: isUnscored ? undefined : this.#trial(trial).promise }
        : undefined;
    const outcome = this.#outcomeOfPass(this.#trial(trial), slot, moments, isUnscored);
    slot.passed = { ...outcome, downtimeMs, isUnscored, replay };
  }

  add(attempt: Attempt): void {
    const trial = this.#trial(attempt.result.id);
    this.#ended.set(trial.id, attempt);
    if (trial.disaster) return;

    if (attempt.result.verdict === 'failed')
      for (const slot of this.#slotsOfFailure(trial, attempt)) this.#addFailure(slot, trial, attempt);
    else if (!trial.promise) this.#addPass(trial, attempt);
  }

  #trial(id: string): Trial {
    return this.#trials.find((trial) => trial.id === id) as Trial;
  }

  #slotsOf({ id }: Trial): Slot[] {
    return this.#slots.filter(({ plan }) => plan.trials.includes(id));
  }

  #outcomeOfPass(trial: Trial, { plan }: Slot, moments: Attempt['moments'], isUnscored?: true) {
    if (!isUnscored) return passedOutcome(trial, plan.picture, moments);

    const amidEarlier = this.#trials.some(({ stillWorks }) => stillWorks);
    return unscoredOutcome(trial, plan.picture, moments, amidEarlier);
  }

  /** Of equals, the lab's first trial is shown. */
  #isWorst({ plan, passed }: Slot, trial: string, downtimeMs: number): boolean {
    if (!passed) return true;
    if (downtimeMs !== passed.downtimeMs) return downtimeMs > passed.downtimeMs;

    return plan.trials.indexOf(trial) < plan.trials.indexOf(passed.replay?.trial ?? '');
  }

  /** The shown run goes on until its fault is repaired, since only then can it be seen that the promise was kept. */
  #addRecovery(slot: Slot, trial: Trial, moments: Attempt['moments']): void {
    const { passed, plan } = slot;
    if (passed?.replay?.trial !== trial.id || passed.isUnscored) return;

    const outcome = recoveredOutcome(trial, plan.picture, passed.replay.moments, moments);
    slot.passed = { ...passed, ...outcome, replay: { ...passed.replay, moments } };
  }

  #addPass(trial: Trial, attempt: Attempt): void {
    for (const slot of this.#slotsOf(trial)) {
      slot.passes++;
      if (!this.#isWorst(slot, trial.id, 0)) continue;

      const { moments, isUnscored } = attempt;
      const outcome = this.#outcomeOfPass(trial, slot, moments, isUnscored);
      slot.passed = { ...outcome, downtimeMs: 0, isUnscored, replay: replayOf(attempt) };
    }
  }

  /** A promise may break in a step that it doesn't name, such as the restart, which then gets a tile. */
  #slotsOfFailure(trial: Trial, { derivedKind }: Attempt): Slot[] {
    if (!derivedKind) return this.#slotsOf(trial);

    const known = this.#slots.find(({ plan }) => plan.id === derivedTileId(derivedKind));
    if (known) return [known];

    const slot = slotOf(derivedTile(derivedKind, [trial.id]));
    this.#slots.splice(this.#slots.findLastIndex(({ plan }) => plan.trials.includes(trial.id)) + 1, 0, slot);
    return [slot];
  }

  #addFailure(slot: Slot, trial: Trial, attempt: Attempt): void {
    const replay = replayOf(attempt);
    // No fault is to blame for a promise that fails before the first, or after the last.
    const isUnjudged = attempt.isUnjudged || (trial.promise && !attempt.derivedKind);

    if (isUnjudged) {
      const outcome = replay || slot.passes > 0 ? OUTCOMES.unjudged : OUTCOMES.unaimed;
      slot.failures.push({ trial: trial.id, isUnjudged, outcome, replay: replay ?? slot.passed?.replay });
    } else {
      const picture = attempt.scenarioKind ? PICTURE_OF_KIND[attempt.scenarioKind] : slot.plan.picture;
      slot.failures.push({ trial: trial.id, picture, outcome: failedOutcome(trial, picture, attempt), replay });
    }

    const placeOf = (id: string) => this.#trials.indexOf(this.#trial(id));
    slot.failures.sort(
      (a, b) => Number(a.isUnjudged ?? false) - Number(b.isUnjudged ?? false) || placeOf(a.trial) - placeOf(b.trial),
    );
  }

  #shownIn({ failures, passed }: Slot): Shown | undefined {
    return failures[0] ?? passed;
  }

  #stateOf({ plan, passes, failures: [failure] }: Slot): TestTile['state'] {
    if (failure) return failure.isUnjudged ? 'unjudged' : 'failed';

    const ended = plan.trials.flatMap((trial) => this.#ended.get(trial) ?? []);
    if (ended.length < plan.trials.length) return passes > 0 ? 'running' : 'waiting';

    // A trial needn't check for what the goals rule out, so passing it proves little while they are unmet.
    return ended.some((attempt) => attempt.isUnscored || hasStoppedEarly(attempt)) ? 'unjudged' : 'passed';
  }

  #outcomeOf(slot: Slot, state: TestTile['state']): Translated | undefined {
    const { plan, passes, passed, failures } = slot;
    if (state === 'waiting') return undefined;
    if (state === 'unjudged' && failures.length === 0 && !passed?.isUnscored)
      return passes > 0 ? OUTCOMES.unfinished : OUTCOMES.untried;

    const isGroup = plan.picture === 'command' && plan.trials.length > 1;
    if (!isGroup || state === 'unjudged') return this.#shownIn(slot)?.outcome;

    const crosses = failures.filter(({ isUnjudged }) => !isUnjudged).length;
    if (crosses > 0) return OUTCOMES.someFailed(crosses);

    return passed?.isUnscored ? passed.outcome : OUTCOMES.somePassed(passes);
  }

  #disasterTile({ plan }: Slot): TestTile | undefined {
    const trial = this.#trials.find(({ id, disaster }) => disaster && id === plan.id);
    return trial && disasterTile(plan, this.#ended.get(trial.id), this.#locked.includes(trial));
  }

  #alsoPassed({ plan }: Slot): UnnamedStep[] {
    const own = this.#unshown.filter(({ trial }) => plan.trials.includes(trial));
    return UNNAMED_STEPS.filter((step) => own.some(({ kind }) => kind === step));
  }

  #tileOf(slot: Slot): TestTile {
    const { plan, passes, failures } = slot;
    const state = this.#stateOf(slot);
    const shown = this.#shownIn(slot);
    const isCounted = plan.picture !== 'command' && (state === 'passed' || state === 'running');
    const alsoPassed = state === 'passed' ? this.#alsoPassed(slot) : [];

    return {
      ...plan,
      picture: shown?.picture ?? plan.picture,
      state,
      outcome: this.#outcomeOf(slot, state),
      tries: isCounted ? passes : undefined,
      failures: failures.map(({ trial }) => trial),
      played: shown?.replay?.trial,
      outageMs: shown?.outageMs,
      ...(alsoPassed.length > 0 && { alsoPassed }),
    };
  }
}
