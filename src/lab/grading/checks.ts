import { worldFacts } from '../../analysis/facts/world-facts';
import { entryOf } from '../../kernel/records';
import type { Pause } from '../../kernel/runtime';
import type { CommandResult } from '../../shell/command';
import { Sandbox, type TurnBudget } from '../../simulation/scripts/sandbox';
import { MistakeError } from '../../text/mistake';
import { PatternLimitError } from '../../text/regex/limit';
import { joined } from '../../text/translated';
import type { World } from '../../world/world';
import { holds } from '../expressions/predicate';
import type { Behaviour, Check } from '../format/model';
import type { ProbeFile } from '../format/schema';
import { type Failure, PATTERN_LIMIT } from './failure';
import { flushed } from './flush';
import { breachOf, unwatched } from './invariants';
import { withMachines } from './machine-references';
import { restorePrograms } from './packaged-programs';
import { seenByCommand } from './quoted-command';

const DEFAULT_LIMIT_SECONDS = 60;

/** The budget shared by all probes of one grading pass. */
export const probeBudget = (): TurnBudget => ({ turns: 5_000 });

/**
 * Why a check fails in a world; null if it passes. The author's reason comes before the observed one. In a trial, `earlier`
 * are its moments so far.
 */
export async function failureOf(
  check: Check,
  world: World,
  budget = probeBudget(),
  earlier: readonly World[] = [],
  pause?: Pause,
): Promise<Failure | null> {
  const { expression, predicate, invariant, probe, behaviour, otherwise } = check;
  const stated = { reason: otherwise ?? { ko: '', en: '' } };
  const breach = invariant !== undefined && breachOf(invariant, world);
  if (breach) return { reason: joined(stated.reason, breach), isLasting: true };
  if (predicate) {
    if (holds(predicate, worldFacts(world), world)) return null;
    const unseen =
      expression?.includes('lvm(') && (await import('./unseen-group')).unseenGroupReason(expression, world);
    return unseen ? { reason: unseen } : stated;
  }
  try {
    const start = check.flushesFirst ? await flushed(world) : world;
    if (check.after) return await failureAfter(check.after, start, pause);
    if (behaviour) {
      const observed = await observe(behaviour, start, earlier, pause);
      if (!observed || !otherwise || observed.isUntried) return observed;
      return { ...observed, reason: joined(otherwise, observed.reason) };
    }
    const result = probe && (await runProbe(probe, world, budget));
    if (probe && check.isQuoted && result?.status !== 0)
      return { reason: seenByCommand(withMachines(probe.machine, world), probe.run, result) };
    return result?.status === (probe?.status ?? 0) && (probe?.pattern?.test(result.stdout) ?? true) ? null : stated;
  } catch (error) {
    if (error instanceof PatternLimitError) return PATTERN_LIMIT;

    // The budget ran out, perhaps in a script of the student's, or `runs(…)` stands for no machine.
    if (!(error instanceof MistakeError)) throw error;
    return otherwise ? stated : { reason: error.mistake.message };
  }
}

/** Throws MistakeError. */
async function failureAfter(
  { actions, check, isBeforeRestart }: NonNullable<Check['after']>,
  world: World,
  pause?: Pause,
) {
  const { afterActions, asHandedIn } = await import('./after-actions');
  const start = isBeforeRestart ? await asHandedIn(world) : world;

  const outcome = await afterActions(unwatched(start), actions, pause);
  return outcome.failure ?? failureOf(check, outcome.world, probeBudget(), [start], pause);
}

const observations = new WeakMap<World, Map<Behaviour, Promise<Failure | null>>>();

/** Cached per world, because hints ask again for what grading has seen. */
function observe(
  behaviour: Behaviour,
  world: World,
  earlier: readonly World[],
  pause?: Pause,
): Promise<Failure | null> {
  const known = observations.get(world) ?? new Map<Behaviour, Promise<Failure | null>>();
  const failure =
    known.get(behaviour) ??
    import('./behaviours').then(({ behaviourFailure }) =>
      behaviourFailure(behaviour, unwatched(world), earlier, pause),
    );
  observations.set(world, known.set(behaviour, failure));
  return failure;
}

/** Returns null if the probe's machine isn't running. Throws MistakeError if the budget runs out. */
export async function runProbe(
  probe: ProbeFile,
  world: World,
  budget = probeBudget(),
): Promise<(CommandResult & { readonly world: World }) | null> {
  const machine = withMachines(probe.machine, world);
  if (entryOf(world.machines, machine)?.power !== 'running') return null;
  const sandbox = new Sandbox(world, budget);
  restorePrograms(sandbox, probe.run, probe.user);
  const result = await sandbox.command(machine, probe.run, {
    user: probe.user ?? 'root',
    limit: Math.round((probe.limit ?? DEFAULT_LIMIT_SECONDS) * 1000),
  });
  return { ...result, world: sandbox.world };
}
