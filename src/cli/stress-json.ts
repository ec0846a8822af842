/** A line of `quorate stress --json`. Scripts rely on a cause's `look` and `fix`, which the review's rules don't have. */
import { type Command, forRehearsal, on } from '../analysis/diagnosis/cause';
import { clustersOf } from '../analysis/facts/clusters';
import { EVIDENCE } from '../analysis/review/evidence';
import { isCibRule } from '../analysis/review/rule-ids';
import type { Explanation } from '../analysis/stress/finding';
import type { ScenarioResult } from '../analysis/stress/run';
import { entryOf } from '../kernel/records';
import type { World } from '../world/world';

export function scenarioJson(result: ScenarioResult, world: World): ScenarioResult {
  const complete = (cause: Explanation): Explanation => ({
    ...cause,
    look: cause.look ?? lookOf(cause, world),
    fix: cause.fix ?? fixOf(cause),
  });
  const findings = result.findings.map((finding) => ({ ...finding, causes: finding.causes.map(complete) }));
  return { ...result, findings };
}

function lookOf({ kind, machines }: Explanation, world: World): Command | undefined {
  const text = kind === 'unprotected-dependency' ? 'pcs config' : entryOf<string>(EVIDENCE, kind);
  // The node that a rule about the CIB names may be offline.
  const member = clustersOf(world)[0]?.machine.name;
  const name = isCibRule(kind) ? member : (machines?.[0] ?? member);
  return text && name ? on(entryOf(world.machines, name) ?? { name }, forRehearsal(world, text)) : undefined;
}

/** The part of the cure that is typed on its first machine. */
function fixOf({ commands = [] }: Explanation): Command | undefined {
  const machine = commands[0]?.machine;
  if (machine === undefined) return undefined;
  const own = commands.filter((command) => command.machine === machine);
  return { machine, text: own.map(({ text }) => text).join('; ') };
}
