import { weakMemoize } from '../../kernel/memoize';
import { weaknessesLeft } from '../../lab/grading/weaknesses';
import { newWeakness } from '../../lab/prover/mutants/effects';
import type { ScriptStep } from '../../simulation/scripts/script';
import { joined } from '../../text/translated';
import type { World } from '../../world/world';
import { type Attempt, attemptOf, gradedWorlds, type Solution, someOf, standingAt } from '../chooser/attempt';
import { type NearMiss, nearMissesOf, tryNearMisses } from '../chooser/near-misses';
import { meets } from '../chooser/observer';
import type { RightAttempts } from '../chooser/right-attempts';
import { type Candidate, firstDemanded, type Sides, sifted, verdictOn } from '../chooser/sift';
import { accessEffects } from './access-effects';
import { balancerEffects } from './balancer-effects';
import { clusterEffects } from './cluster-effects';
import { dataEffects } from './data-effects';
import { databaseEffects } from './database-effects';
import type { Context, Effect, GoalKind, Rank } from './effect';
import { exclusionEffects } from './exclusion-effects';
import { failoverEffects, triesFailover } from './failover-effects';
import { firewallEffects } from './firewall-effects';
import { type ChosenGoal, goalOf } from './goal-of';
import { machineEffects } from './machine-effects';
import { mountEffects } from './mount-effects';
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

const keyOf = ({ seen }: Effect): string => JSON.stringify(seen);

const shows = (attempt: Attempt, effect: Effect, kind: GoalKind): Promise<boolean> =>
  someOf(gradedWorlds(attempt, kind === 'latched'), (world) => meets(world, goalOf([effect])));

const candidateOf = (effect: Effect, kind: GoalKind = 'plain'): Candidate<Attempt> & { effect: Effect } => ({
  effect,
  text: effect.text(effect.subject),
  demanded: 'if-changed',
  isMetBy: (attempt) => shows(attempt, effect, kind),
});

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
  readonly #choices: Choice[] = [];
  readonly #omissions: (Omitted & { readonly noticedBy?: Choice })[] = [];
  readonly #effectsIn: (world: World) => Effect[];

  constructor(
    readonly context: Omit<Context, 'world'>,
    readonly solved: Solution,
    readonly state: StateChooser,
    readonly right: RightAttempts,
  ) {
    this.#effectsIn = weakMemoize((world: World) => SOURCES.flatMap((source) => [...source({ ...context, world })]));
  }

  /** Returns the goals in the order in which they are met, and the steps that none of them needs. */
  async choose(
    onAttempt: (done: number, of: number) => void,
  ): Promise<{ goals: ChosenGoal[]; unnoticed: ScriptStep[] }> {
    const misses = nearMissesOf(this.solved).filter(
      ({ kind, change = '' }) => kind !== 'option' || !HAS_SAFE_DEFAULT.test(change),
    );
    onAttempt(0, misses.length);
    await this.state.demandGiven();
    await this.#choosePurposes();

    const passing = await tryNearMisses(this.solved, misses, {
      isWorthTrying: async ({ excuse }, done) => {
        onAttempt(done, misses.length);
        return !(await excuse?.());
      },
      notices: (attempt, miss) => this.#notices(attempt, miss),
    });
    const unnoticed = passing.flatMap(({ omitted }) => omitted ?? []);

    const goals: ChosenGoal[] = [];
    for (const choice of this.#choices) goals.push(await this.#finished(choice));
    goals.push(...stateGoals(this.state.demanded(), this.#omissions));
    return { goals: goals.sort((one, other) => one.step - other.step || 0), unnoticed };
  }

  #sides(other: Attempt, solution: Attempt = this.solved): Sides<Attempt> {
    return { solution, other, allows: this.right.allows };
  }

  async #notices(attempt: Attempt, { kind, at, change }: NearMiss): Promise<boolean> {
    const isNoticed =
      (kind === 'option' && !(await this.#passesThoughWeaker(attempt))) || (await this.#cover(attempt, at));
    if (!change) this.#omissions.push({ at, attempt, noticedBy: await this.#firstMissed(attempt) });
    return isNoticed;
  }

  /** Sees to it that a goal notices an attempt, which differs in the step `at`. False if none can. */
  async #cover(attempt: Attempt, at: number): Promise<boolean> {
    // A later step may undo this one, whose effect may need the wait that follows it.
    const moment = this.solved.states[this.solved.steps[at + 1]?.machine === 'wait' ? at + 2 : at + 1] as World;
    return (
      (await this.#firstMissed(attempt)) !== undefined ||
      (await this.#chooseFailover(attempt, at, moment)) ||
      (!this.state.notices(attempt) && (await this.#chooseAgainst(attempt, at, moment, ['purpose', 'behaviour']))) ||
      (await this.state.demandAgainst(attempt, at, moment)) ||
      this.#chooseAgainst(attempt, at, moment, ['trace'])
    );
  }

  /** What the prover objects to: the stress test finds a new weakness, and neither a goal nor the exam does. */
  async #passesThoughWeaker(attempt: Attempt): Promise<boolean> {
    const { end } = this.solved;
    if (this.state.notices(attempt) || (await this.#firstMissed(attempt))) return false;
    return (await newWeakness(end, attempt.end)) !== undefined && (await weaknessesLeft(end, attempt.end)).length === 0;
  }

  /** For a step that only sends a service to another node, its arrival is the goal. */
  async #chooseFailover(attempt: Attempt, at: number, moment: World): Promise<boolean> {
    if (!triesFailover(this.solved.steps[at]?.command ?? '') || this.state.lacksSetting(attempt)) return false;

    return this.#latchFirst([...failoverEffects({ ...this.context, world: moment })], attempt, moment);
  }

  /** Adds a goal for the first effect that the solution has at `moment`, and an attempt never has. */
  async #latchFirst(effects: readonly Effect[], attempt: Attempt, moment: World): Promise<boolean> {
    const candidates = effects.map((effect) => candidateOf(effect, 'latched'));
    const found = await firstDemanded(candidates, this.#sides(attempt, standingAt(moment)));

    if (found) this.#choices.push({ effects: [found.effect], kind: 'latched' });
    return found !== undefined;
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

        const demanded = effect.mustLast ? 'always' : 'if-changed';
        const verdict = await verdictOn({ ...candidateOf(effect), demanded }, this.#sides(standingAt(start)));
        if (verdict) seen[verdict.differs ? 'plain' : 'guard'].push(effect);
      }
      const kind = seen.plain.length > 0 ? 'plain' : 'guard';
      const [first, ...rest] = kind === 'plain' ? seen.plain : seen.guard.filter(({ mustLast }) => mustLast);
      if (first) this.#choices.push({ effects: [first, ...rest], kind });
    }
  }

  async #firstMissed(attempt: Attempt): Promise<Choice | undefined> {
    for (const choice of this.#choices)
      for (const effect of choice.effects) if (!(await shows(attempt, effect, choice.kind))) return choice;
    return undefined;
  }

  /** Adds a goal for the first effect of some ranks that the solution has and an attempt doesn't. False if there is none. */
  async #chooseAgainst(attempt: Attempt, at: number, moment: World, ranks: readonly Rank[]): Promise<boolean> {
    const { steps, states, end } = this.solved;
    const lasting = this.#effectsIn(end);
    const behaviours = lasting.filter(({ seen, rank }) => 'check' in seen && rank !== 'trace');
    const passing = without(this.#changes(states[at] as World, moment), lasting).filter(canLatch);
    const step = steps[at] as ScriptStep;
    const final = [...this.#changes(attempt.end, end), ...behaviours, ...stepEffects(step)];

    for (const rank of ranks) {
      const fits = (effect: Effect) => effect.rank === rank && (effect.causedBy?.test(step.command) ?? true);
      const candidates = final.filter(fits).map((effect) => candidateOf(effect));
      const found = await firstDemanded(candidates, this.#sides(attempt));

      if (found) await this.#add(found.effect);
      if (found || (await this.#latchFirst(passing.filter(fits), attempt, moment))) return true;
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
    const { start } = this.context;
    const kind = (await shows(standingAt(start), effect, 'plain')) ? 'guard' : 'plain';
    const changes = kind === 'plain' ? this.#changes(start, this.solved.end) : [];
    const alike = changes.filter(({ name, rank }) => name === effect.name && rank === effect.rank);

    const candidates = [...Map.groupBy(alike, keyOf).values()].map(([each]) => candidateOf(each));
    const kept = await sifted(candidates, this.#sides(standingAt(start)));
    const [first = effect, ...rest] = kept.flatMap((each) => (each.differs ? each.effect : []));

    const sameName = this.#choices.find((choice) => choice.kind === kind && choice.effects[0].name === effect.name);
    if (sameName && !sameName.effects.some(({ subject }) => subject === effect.subject)) sameName.effects.push(effect);
    // A second goal would begin with the same effect, and so have the same words.
    else if (sameName && keyOf(sameName.effects[0]) === keyOf(first))
      sameName.effects.push(...without(rest, sameName.effects));
    else this.#choices.push({ effects: [first, ...rest], kind });
  }

  async #finished(choice: Choice): Promise<ChosenGoal> {
    const { effects, kind } = choice;
    const needs = this.#omissions.flatMap(({ at, noticedBy }) => (noticedBy === choice ? at : []));
    const { name } = effects[0];
    const goal = { ...goalOf(effects, usesCrm(this.context.typed)), ...(kind !== 'plain' && { [kind]: true }) };
    if (kind === 'latched') goal.text = joined({ ...goal.text, ko: goal.text.ko.replace(/\.?$/, '.') }, ONLY_ONCE);
    if (kind === 'guard') return { name, goal, needs, step: this.solved.steps.length };
    // An effect that needs a moment belongs to the step that began it.
    const isThere = async (at: number) => {
      const later = await attemptOf([this.solved.states[at + 1] as World], []);
      return !(await someOf(effects, async (effect) => !(await shows(later, effect, 'plain'))));
    };
    let [from, to] = [0, this.solved.steps.length - 1];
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
