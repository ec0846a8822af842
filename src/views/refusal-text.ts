import { describeStop } from '../analysis/refusals/describe';
import { ATTEMPT_LABELS, HOP_LABELS } from '../analysis/refusals/labels';
import { type Attempt, hopOf } from '../kernel/trace';
import { inBoth } from '../text/translated';
import type { Hop, Refusal } from '../world/refusal';
import type { World } from '../world/world';
import type { HopView, RefusalView } from './refusal-view';

export function refusalViewOf(world: World, from: string, { kind, target }: Attempt, refusal: Refusal): RefusalView {
  const { passed, stop } = refusal;
  const { text, look } = describeStop(world, from, stop);
  const hopView = (hop: Hop, machine: string): HopView => ({
    hop,
    label: HOP_LABELS[hop],
    machine: Object.hasOwn(world.machines, machine) ? machine : null,
  });

  return {
    id: `${kind} ${from} ${target}`,
    attempt: kind,
    from,
    target,
    title: inBoth((language) => `${ATTEMPT_LABELS[kind][language]}: ${from}${target && ` → ${target}`}`),
    passed: passed.map(({ hop, machine }) => hopView(hop, machine)),
    stop: { ...hopView(hopOf(stop), stop.machine), subject: stop.subject, text },
    look: { machine: look.machine, command: look.text },
  };
}
