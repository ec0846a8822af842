import { weakMemoize } from '../../kernel/memoize';
import { weaknessesLeft } from '../../lab/grading/weaknesses';
import { changedEffect, newWeakness } from '../../lab/prover/mutants/effects';
import { harmfulEdits } from '../../lab/prover/mutants/harms';
import { droppedOptions } from '../../lab/prover/mutants/options';
import { commandOmissions, stepOmission } from '../../lab/prover/omissions/omission';
import type { ScriptStep } from '../../simulation/scripts/script';
import { joined } from '../../text/translated';
import type { World } from '../../world/world';
import { accessEffects } from './access-effects';
import { type Attempt, attemptOf, gradedWorlds, someOf } from './attempt';
import { balancerEffects } from './balancer-effects';
import { clusterEffects } from './cluster-effects';
import { withoutEachStatement } from './crm-session';
import { dataEffects } from './data-effects';
import { databaseEffects } from './database-effects';
import type { Context, Effect, GoalKind, Rank } from './effect';
import { exclusionEffects } from './exclusion-effects';
import { failoverEffects, triesFailover } from './failover-effects';
import { firewallEffects } from './firewall-effects';
import { type ChosenGoal, goalOf } from './goal-of';
import { machineEffects } from './machine-effects';
import { mountEffects } from './mount-effects';
import { keyOf, Observer } from './observer';
import type { RightAttempts } from './right-attempts';
import { serviceEffects } from './service-effects';
import { siteEffects } from './site-effects';
import { spareDiskEffects } from './spare-disks';
import type { StateChooser } from './state-chooser';
import { type Omitted, ONLY_ONCE, stateGoals } from './state-goals';
import { stepEffects } from './step-effects';
import { storageEffects } from './storage-effects';
import { sudoEffects } from './sudo-effects';
import { unitEffects } from './unit-effects';
import { vrrpEffects } from './vrrp-effects';

const SOURCES = [
  clusterEffects,
  serviceEffects,
  dataEffects,
  databaseEffects,
  storageEffects,
  mountEffects,
  machineEffects,
  accessEffects,
  unitEffects,
  vrrpEffects,
  balancerEffects,
  firewallEffects,
];

/** pcs and the agent fill these in, so they aren't worth a stress test each. */
const HAS_SAFE_DEFAULT = /^(op|monitor|start|stop|interval|timeout|cidr_netmask|nic)\b/;

/** Effects that become one goal. */
interface Choice {
  readonly effects: [Effect, ...Effect[]];
  readonly kind: GoalKind;
}

function without(effects: readonly Effect[], others: readonly Effect[]): Effect[] {
  const keys = new Set(others.map(keyOf));
  return effects.filter((effect) => !keys.has(keyOf(effect)));
}

const absenceOf = ({ opposite, ...effect }: Effect): Effect[] =>
  opposite ? [{ ...effect, ...opposite, name: `not ${effect.name}` }] : [];

/**
 * Chooses few goals for a solution: what it is for, and then, for each omitted or spoilt step that none of them notices, a behaviour
 * that does, or else the state that the step leaves.
 */
export class GoalChooser {
  readonly #observer = new Observer();
  readonly #choices: Choice[] = [];
  readonly #omissions: (Omitted & { readonly noticedBy?: Choice })[] = [];
  readonly #effectsIn: (world: World) => Effect[];

  constructor(
    readonly context: Omit<Context, 'world'>,
    readonly steps: readonly ScriptStep[],
    readonly solved: Attempt,
    readonly state: StateChooser,
    readonly right: RightAttempts,
  ) {
    this.#effectsIn = weakMemoize((world: World) => SOURCES.flatMap((source) => [...source({ ...context, world })]));
  }

  /** Returns the goals in the order in which they are met, and the steps that none of them needs. */
  async choose(
    onAttempt: (done: number, of: number) => void,
  ): Promise<{ goals: ChosenGoal[]; unnoticed: ScriptStep[] }> {
    const edits = harmfulEdits(this.steps);
    const drops = droppedOptions(this.steps).filter(({ change }) => !HAS_SAFE_DEFAULT.test(change));
    const attempts = this.steps.length + edits.length + drops.length;
    onAttempt(0, attempts);
    await this.state.demandGiven();
    await this.#choosePurposes();
    const unnoticed: ScriptStep[] = [];
    const { states } = this.solved;
    for (const at of this.steps.keys()) {
      onAttempt(at, attempts);
      unnoticed.push(...(await this.#coverOmissions(at)));
    }
    for (const [index, { at, steps }] of edits.entries()) {
      onAttempt(this.steps.length + index, attempts);
      await this.#cover(await attemptOf(states.slice(0, at + 1), steps), at);
    }
    for (const [index, { at, steps }] of drops.entries()) {
      onAttempt(attempts - drops.length + index, attempts);
      const dropped = await attemptOf(states.slice(0, at + 1), steps);
      if (await this.#passesThoughWeaker(dropped)) await this.#cover(dropped, at);
    }

    const goals: ChosenGoal[] = [];
    for (const choice of this.#choices) goals.push(await this.#finished(choice));
    goals.push(...stateGoals(this.state.demanded(), this.#omissions));
    return { goals: goals.sort((one, other) => one.step - other.step || 0), unnoticed };
  }

  /** Sees to it that a goal needs the step `at`, and each command that it chains or types into crm. Returns what none can need. */
  async #coverOmissions(at: number): Promise<ScriptStep[]> {
    const { states } = this.solved;
    const cover = async (rest: readonly ScriptStep[]) => {
      const attempt = await attemptOf(states.slice(0, at + 1), rest);
      const isCovered = await this.#cover(attempt, at);
      this.#omissions.push({ at, attempt, noticedBy: await this.#firstMissed(attempt) });
      return isCovered;
    };

    const whole = stepOmission(this.steps, at, states);
    if (await whole.excuse()) return [];
    if (!(await cover(whole.rest))) return [whole.omitted];

    const unnoticed: ScriptStep[] = [];
    for (const { omitted, rest, excuse } of commandOmissions(this.steps, at, states))
      if (!(await excuse()) && !(await cover(rest))) unnoticed.push(omitted);

    for (const command of withoutEachStatement(whole.omitted.command))
      await cover([{ ...whole.omitted, command }, ...whole.rest]);

    return unnoticed;
  }

  /** Sees to it that a goal notices an attempt, which differs in the step `at`. False if none can. */
  async #cover(attempt: Attempt, at: number): Promise<boolean> {
    // A later step may undo this one, whose effect may need the wait that follows it.
    const moment = this.solved.states[this.steps[at + 1]?.machine === 'wait' ? at + 2 : at + 1] as World;
    return (
      (await this.#isNoticed(attempt)) ||
      (await this.#chooseFailover(attempt, at, moment)) ||
      (!this.state.notices(attempt) && (await this.#chooseAgainst(attempt, at, moment, ['purpose', 'behaviour']))) ||
      (await this.state.demandAgainst(attempt, at, moment)) ||
      this.#chooseAgainst(attempt, at, moment, ['trace'])
    );
  }

  /** What the prover objects to: the stress test finds a new weakness, and neither a goal nor the exam does. */
  async #passesThoughWeaker(attempt: Attempt): Promise<boolean> {
    const { end } = this.solved;
    if (changedEffect(end, attempt.end) === undefined) return false;
    if (this.state.notices(attempt) || (await this.#isNoticed(attempt))) return false;
    return (await newWeakness(end, attempt.end)) !== undefined && (await weaknessesLeft(end, attempt.end)).length === 0;
  }

  /** For a step that only sends a service to another node, its arrival is the goal. */
  async #chooseFailover(attempt: Attempt, at: number, moment: World): Promise<boolean> {
    if (!triesFailover(this.steps[at]?.command ?? '') || this.state.lacksSetting(attempt)) return false;

    for (const effect of failoverEffects({ ...this.context, world: moment })) {
      const sees = (world: World) => this.#observer.sees(effect, world);
      if (!(await sees(moment)) || (await someOf([...attempt.states, attempt.end], sees))) continue;
      if (!(await this.#isAllowed(effect, 'latched'))) continue;

      this.#choices.push({ effects: [effect], kind: 'latched' });
      return true;
    }
    return false;
  }

  async #choosePurposes(): Promise<void> {
    const { start } = this.context;
    const { end } = this.solved;
    const solved = { ...this.context, world: end };
    const answers = [...(await siteEffects(solved)), ...(await sudoEffects(solved))];
    const purposes = [...this.#effectsIn(end), ...answers].filter(({ rank }) => rank === 'purpose');
    const fresh = new Set(without(purposes, this.#effectsIn(start)));
    const exclusions = [...exclusionEffects(solved), ...(await spareDiskEffects(solved))];
    const all = [...purposes, ...exclusions.map((effect) => ({ ...effect, mustLast: true }))];
    for (const alike of Map.groupBy(all, (effect) => effect.name).values()) {
      const seen: Record<'plain' | 'guard', Effect[]> = { plain: [], guard: [] };
      for (const effect of alike) {
        // Of two effects with one subject, the second is a weaker form of the first.
        if ([...seen.plain, ...seen.guard].some(({ subject }) => subject === effect.subject)) continue;
        // A check of behaviour may read the same in both worlds, and pass in only one.
        if (!(fresh.has(effect) || effect.mustLast || 'check' in effect.seen)) continue;
        if (!(await this.#observer.sees(effect, end))) continue;

        const kind = (await this.#observer.sees(effect, start)) ? 'guard' : 'plain';
        const isWanted = kind === 'plain' || effect.mustLast;
        if (!isWanted || (await this.#isAllowed(effect, kind))) seen[kind].push(effect);
      }
      const kind = seen.plain.length > 0 ? 'plain' : 'guard';
      const [first, ...rest] = kind === 'plain' ? seen.plain : seen.guard.filter(({ mustLast }) => mustLast);
      if (first) this.#choices.push({ effects: [first, ...rest], kind });
    }
  }

  async #isNoticed(attempt: Attempt): Promise<boolean> {
    return (await this.#firstMissed(attempt)) !== undefined;
  }

  async #firstMissed(attempt: Attempt): Promise<Choice | undefined> {
    for (const choice of this.#choices)
      for (const effect of choice.effects) if (!(await this.#shows(attempt, effect, choice.kind))) return choice;
    return undefined;
  }

  #shows(attempt: Attempt, effect: Effect, kind: GoalKind): Promise<boolean> {
    return someOf(gradedWorlds(attempt, kind === 'latched'), (world) => this.#observer.sees(effect, world));
  }

  #isAllowed(effect: Effect, kind: GoalKind): Promise<boolean> {
    return this.right.allow(effect.text(effect.subject), (attempt) => this.#shows(attempt, effect, kind));
  }

  /** Adds a goal for the first effect of some ranks that the solution has and an attempt doesn't. False if there is none. */
  async #chooseAgainst(attempt: Attempt, at: number, moment: World, ranks: readonly Rank[]): Promise<boolean> {
    const { states, end } = this.solved;
    const sees = (effect: Effect, world: World) => this.#observer.sees(effect, world);
    const lasting = this.#effectsIn(end);
    const behaviours = lasting.filter(({ seen, rank }) => 'check' in seen && rank !== 'trace');
    const passing = new Set(without(this.#changes(states[at] as World, moment), lasting).filter(canLatch));
    const step = this.steps[at] as ScriptStep;
    const candidates = [...this.#changes(attempt.end, end), ...behaviours, ...passing, ...stepEffects(step)].filter(
      ({ causedBy }) => causedBy?.test(step.command) ?? true,
    );

    for (const effect of ranks.flatMap((rank) => candidates.filter((each) => each.rank === rank))) {
      if (passing.has(effect)) {
        if (!(await sees(effect, moment)) || (await someOf(attempt.states, (world) => sees(effect, world)))) continue;
        if (!(await this.#isAllowed(effect, 'latched'))) continue;
        this.#choices.push({ effects: [effect], kind: 'latched' });
      } else {
        if (!(await sees(effect, end)) || (await sees(effect, attempt.end))) continue;
        if (!(await this.#isAllowed(effect, 'plain'))) continue;
        await this.#add(effect);
      }
      return true;
    }
    return false;
  }

  /** What may have begun or ended between two worlds. */
  #changes(from: World, to: World): Effect[] {
    const [before, after] = [this.#effectsIn(from), this.#effectsIn(to)];
    return [...without(after, before), ...without(before, after).flatMap(absenceOf)];
  }

  /** What the solution does alike on several machines is demanded on all of them. */
  async #add(effect: Effect): Promise<void> {
    const isThere = (each: Effect) => this.#observer.sees(each, this.context.start);
    const kind = (await isThere(effect)) ? 'guard' : 'plain';
    const effects: Effect[] = [];
    for (const each of kind === 'plain' ? this.#changes(this.context.start, this.solved.end) : [])
      if (each.name === effect.name && each.rank === effect.rank && !effects.some((it) => keyOf(it) === keyOf(each)))
        if (
          (await this.#observer.sees(each, this.solved.end)) &&
          !(await isThere(each)) &&
          (await this.#isAllowed(each, kind))
        )
          effects.push(each);
    const [first = effect, ...rest] = effects;
    const sameName = this.#choices.find((choice) => choice.kind === kind && choice.effects[0].name === effect.name);
    if (sameName && !sameName.effects.some(({ subject }) => subject === effect.subject)) sameName.effects.push(effect);
    else this.#choices.push({ effects: [first, ...rest], kind });
  }

  async #finished(choice: Choice): Promise<ChosenGoal> {
    const { effects, kind } = choice;
    const needs = this.#omissions.flatMap(({ at, noticedBy }) => (noticedBy === choice ? at : []));
    const { name } = effects[0];
    const goal = { ...goalOf(effects, usesCrm(this.context.typed)), ...(kind !== 'plain' && { [kind]: true }) };
    if (kind === 'latched') goal.text = joined({ ...goal.text, ko: goal.text.ko.replace(/\.?$/, '.') }, ONLY_ONCE);
    if (kind === 'guard') return { name, goal, needs, step: this.steps.length };
    // An effect that needs a moment belongs to the step that began it.
    const isThere = async (at: number) => {
      const { end } = await attemptOf([this.solved.states[at + 1] as World], []);
      return !(await someOf(effects, async (effect) => !(await this.#observer.sees(effect, end))));
    };
    let [from, to] = [0, this.steps.length - 1];
    while (from < to) {
      const at = kind === 'latched' ? from : Math.floor((from + to) / 2);
      if (await isThere(at)) to = at;
      else from = at + 1;
    }
    return { name, goal, needs, step: from };
  }
}

const usesCrm = (typed: string) => /\bcrm /.test(typed) && !/\bpcs /.test(typed);

/** A latched goal is tried every second, which only these are quick enough for. */
const canLatch = ({ seen }: Effect) => !('check' in seen) || seen.check.running !== undefined;
