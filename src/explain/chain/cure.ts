/** Narrows the differences from something that works down to those that the failing check depends on. */

import { type Effect, factOf } from '../../lab/effects';
import type { Check, Trial } from '../../lab/format/model';
import type { World } from '../../world/world';
import { standalone } from '../edits/edit';
import { verbOf } from '../edits/tokens';
import { fewest } from '../repair/fewest';
import { cleanupSteps, settingSteps, textOfStep, waitSteps } from '../repair/towards';
import { type Step, type Typed, typeLines } from '../repair/typing';
import { failingLike, failureIn, isCostly, keepsGoals, losesCheck, standingOf } from '../subject';
import { cameToRest } from '../work/replay';
import { comparisons, hintSteps } from './comparisons';
import { isInEffect, mainEffectsOf } from './history';
import { incidentEnder } from './incident';
import type { Inquiry } from './inquiry';
import { withOwnValues } from './own-values';

/** Work is counted, not timed, so that every computer finds the same. */
const EXPERIMENTS_MAX = { cheap: 60, costly: 20 } as const;

/** Commands after which the failing check passes, and of which no step can be left out. */
export interface Cure {
  readonly typed: readonly Typed[];
  /** The copy in which they were typed, at rest. */
  readonly world: World;
  /** The failing check, and the same check on other machines if it passes too. */
  readonly gains: readonly (Check | Trial)[];
}

/** A new parameter also makes the cluster forget a failure. If a cleanup does as well, the old value was right. */
function withCleanupForUpdate(steps: readonly Step[], world: World): Step[][] {
  const cleanups = cleanupSteps(world);
  const isPcs = (verb: string) => (step: Step) => step[0]?.command.startsWith(`pcs resource ${verb}`);
  if (cleanups.length === 0 || steps.length === 1 || steps.some(isPcs('cleanup'))) return [];

  return steps.filter(isPcs('update')).map((update) => [...steps.filter((step) => step !== update), ...cleanups]);
}

class Narrowing {
  #left: number;
  readonly #judged = new Set<World>();

  constructor(private readonly inquiry: Inquiry) {
    this.#left = EXPERIMENTS_MAX[isCostly(inquiry.check) ? 'costly' : 'cheap'];
  }

  async run(isFair: (cure: Cure) => boolean, isBarred?: (step: Step) => boolean): Promise<Cure | null> {
    const { world } = this.inquiry;
    for await (const proposed of comparisons(this.inquiry)) {
      const steps = proposed.filter((step) => !isBarred?.(step));
      const found = await this.#narrowed(steps);
      if (this.#left <= 0) return null;
      if (!found) continue;

      // Deleting something and making it again changes more than the check needs, which would all be blamed.
      const lines = found.typed.map(({ line }) => line);
      const isCoarse = lines.some(({ command }) => /^pcs (resource|stonith) (delete|remove)|[^>]> *\//.test(command));
      const finer = isCoarse ? await this.#narrowed(settingSteps(world, found.world, this.inquiry.work.lines)) : null;
      const cure =
        (finer && (await this.#confirmed(finer))) ??
        (await this.#confirmed(found)) ??
        (isCoarse ? null : await this.#narrowed(steps, true));
      if (!cure || !isFair(cure)) continue;

      return (await this.#withOwnValue(cure)) ?? (isBarred ? null : await this.#shorterByHints(cure)) ?? cure;
    }
    return null;
  }

  async among(steps: readonly Step[]): Promise<Cure | null> {
    const found = await this.#narrowed(steps);
    return found && this.#confirmed(found);
  }

  /** A value that differs from the model's is no cause if the cure achieves as much with it. */
  async #withOwnValue(cure: Cure): Promise<Cure | null> {
    const { model, work } = this.inquiry;
    for (const lines of withOwnValues(cure.typed, model)) {
      const other = await this.#narrowed([lines]);
      if (!other || other.gains.length < cure.gains.length) continue;

      if ((await keepsGoals(work.lab, cure.world, other.world, false)) && (await this.#isHarmless(other)))
        return (await this.#withOwnValue(other)) ?? other;
    }
    return null;
  }

  /** The solution's values aren't the only right ones. The author's hints go on from the student's own. */
  async #shorterByHints(cure: Cure): Promise<Cure | null> {
    const lengthOf = ({ typed }: Cure) => new Set(typed.map(({ line }) => verbOf(line.command))).size;
    const overwrites = cure.typed.some(
      ({ line }) => line.reverses ?? /^(sed|echo|pcs \S+ (update|delete)) /.test(line.command),
    );
    if (!overwrites || cure.typed.some(({ line }) => line.completes) || lengthOf(cure) === 1) return null;

    const other = await this.#narrowed(await hintSteps(this.inquiry));
    return other && lengthOf(other) < lengthOf(cure) ? this.#confirmed(other) : null;
  }

  /** With `isCareful`, the steps stay too without which something else would break. */
  async #narrowed(proposed: readonly Step[], isCareful = false): Promise<Cure | null> {
    const { world, check, work } = this.inquiry;
    if (proposed.length === 0) return null;

    const steps: Step[] = [];
    let current = world;
    for (const step of [...proposed, ...cleanupSteps(world)]) {
      if (steps.some((each) => textOfStep(each) === textOfStep(step))) continue;

      const typed = await typeLines(work.lab, current, step);
      if (typed.length > 0) steps.push(step);
      current = typed.at(-1)?.world ?? current;
    }
    steps.push(...waitSteps(current));

    const whole = await this.#tried(steps, [check]);
    const isEnough = async (cure: Cure | null) => cure !== null && (!isCareful || (await this.#isHarmless(cure)));
    if (!whole || !(await isEnough(whole))) return null;

    const gains = await this.#gainsIn(whole.world);
    const needed = await fewest(steps, async (some) => isEnough(await this.#tried(some, gains)));
    const cure = await this.#tried(needed, gains);

    for (const others of withCleanupForUpdate(needed, world)) {
      const other = await this.#tried(others, gains);
      if (await isEnough(other)) return other;
    }
    return cure;
  }

  async #gainsIn(cured: World): Promise<(Check | Trial)[]> {
    const { check, standing } = this.inquiry;
    const gains: (Check | Trial)[] = [];
    for (const each of failingLike(check, standing)) if (!(await failureIn(each, cured))) gains.push(each);
    return gains;
  }

  async #isHarmless({ typed, world }: Cure): Promise<boolean> {
    const { subject, standing, confirm } = this.inquiry;
    // Only a cure that takes something away is likely to pass one check at the cost of a slow one.
    const isQuick = !typed.some(({ line }) => line.reverses ?? /delete|remove|disable|destroy/.test(line.command));
    return !losesCheck(standing, await standingOf(subject, world, false)) && confirm(world, { isQuick });
  }

  /** A cure that deletes something takes with it what the student has built on that, which must be typed again. */
  async #confirmed(cure: Cure): Promise<Cure | null> {
    const { model, world } = this.inquiry;
    if (await this.#isHarmless(cure)) return cure;

    const isDeleted = (effect: Effect) =>
      effect.now !== false && isInEffect(effect, world) && factOf(cure.world, effect.subject, effect.key).now === false;
    const undone = model.attempts.filter((played) => mainEffectsOf(played).some(isDeleted));
    const lines = [...cure.typed.map(({ line }) => line), ...undone.map(({ line }) => standalone(line))];
    const whole = await this.#tried([lines], cure.gains);
    return whole && whole.world !== cure.world && (await this.#isHarmless(whole)) ? whole : null;
  }

  async #tried(steps: readonly Step[], gains: Cure['gains']): Promise<Cure | null> {
    const { work, beforeExperiment, hasMistake } = this.inquiry;
    if (this.#left <= 0) return null;
    const typed = await typeLines(work.lab, this.inquiry.world, steps.flat());
    const last = typed.at(-1)?.world;
    if (!last) return null;

    if (!this.#judged.has(last)) {
      this.#judged.add(last);
      this.#left--;
      await beforeExperiment();
    }
    const world = await cameToRest(work.lab, last);
    if (hasMistake?.(world)) return null;

    for (const check of gains) if (await failureIn(check, world)) return null;
    return { typed, world, gains };
  }
}

/** The steps that the check needs. Null if all of them aren't enough, or if they do harm. */
export const cureAmong = (inquiry: Inquiry, steps: readonly Step[]): Promise<Cure | null> =>
  new Narrowing(inquiry).among(steps);

/** Null if no comparison leads to one that `isFair` accepts. */
export async function cureFor(inquiry: Inquiry, isFair: (cure: Cure) => boolean): Promise<Cure | null> {
  const endsIncident = incidentEnder(inquiry);
  const ofFault = endsIncident && (await new Narrowing(inquiry).run(isFair, endsIncident));
  return ofFault ?? new Narrowing(inquiry).run(isFair);
}
