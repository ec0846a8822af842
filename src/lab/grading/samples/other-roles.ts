/** A scripted trial that hits `runs(…)` or `spare(…)` is about a role, so each node has to play that role once. */

import { findResources } from '../../../analysis/facts/primitives';
import { baselineOf } from '../../../analysis/stress/baseline';
import type { Translated } from '../../../text/translated';
import type { World } from '../../../world/world';
import type { Trial } from '../../format/model';
import { unwatched } from '../invariants';
import { withLogs } from '../lasting-failure';
import { holdersOf } from '../promises/services';
import { afterMove, possibleHolders } from '../promises/situations';
import { movableService, movedText } from './moves';

/** A trial that names some nodes and not others counts on where the service is now. */
function singlesOutNode({ actions, expect, always }: Trial, nodes: readonly string[]): boolean {
  const checks = expect.map(({ check }) => [
    check.expression,
    check.probe?.machine,
    check.probe?.run,
    check.probe?.shows,
    check.behaviour?.running,
    check.behaviour?.servedAt?.from,
    check.behaviour?.servedAt?.shows,
  ]);

  return [actions, checks, always?.expression ?? ''].some((part) => {
    const words = JSON.stringify(part).split(/[^\w-]+/);
    const named = nodes.filter((node) => words.includes(node));
    return named.length > 0 && named.length < nodes.length;
  });
}

const assignsRoles = ({ actions }: Trial): boolean =>
  actions.some((action) => 'run' in action && /\bresource (move|ban)\b/.test(action.run.command));

/** The cluster after each takeover of a resource that lasts without the test's constraint. */
export async function* otherRoles(
  trial: Trial,
  selector: string,
  world: World,
): AsyncGenerator<{ world: World; told: Translated }> {
  const nodes = findResources(world, selector)?.cluster.nodes.map(({ machine }) => machine.name) ?? [];
  if (singlesOutNode(trial, nodes) || assignsRoles(trial)) return;

  const baseline = await baselineOf(unwatched(world));
  const state = movableService(selector, baseline);
  if (!state) return;

  const { service, holders } = state;
  for (const machine of possibleHolders(baseline, service).filter((each) => !holders.includes(each))) {
    const moved = await afterMove(baseline, service, machine);
    if (moved && !moved.failure && holdersOf(moved.baseline, service).includes(machine))
      yield { world: withLogs(moved.baseline.world), told: movedText(service.id, machine) };
  }
}
