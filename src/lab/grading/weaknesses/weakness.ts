import type { Command } from '../../../analysis/diagnosis/cause';
import { findResources } from '../../../analysis/facts/primitives';
import { isLaxAfterReboot } from '../../../analysis/review/machines/selinux';
import type { Baseline } from '../../../analysis/stress/baseline';
import type { Scenario } from '../../../analysis/stress/scenarios';
import type { Translated } from '../../../text/translated';
import type { World } from '../../../world/world';
import type { Tolerance } from '../../format/model';
import type { WeaknessId } from '../../format/weakness-ids';

export interface Weakness {
  readonly id: WeaknessId;
  /** Tells apart those with one id that concern no resource, such as two closed ports. */
  readonly key?: string;
  readonly resources?: readonly string[];
  readonly machines?: readonly string[];
  /** How many unneeded ports a firewall's rule opens. */
  readonly ports?: number;
  /** What was seen. */
  readonly text: Translated;
  /** Why it matters, and what helps. */
  readonly advice?: Translated;
  /** The advice as commands, which nobody has tried yet. */
  readonly commands?: readonly Command[];
  /** The scenario that shows it. */
  readonly scenario?: Scenario;
}

type Subject = Pick<Weakness, 'id' | 'resources' | 'machines'>;

/** Finds weaknesses of some kinds. It may skip the trial for one that `matters` denies. `graded` is the world before it settled. */
export type Search = (
  baseline: Baseline,
  matters: (subject: Subject) => boolean,
  graded?: World,
) => Promise<Weakness[]>;

const primitivesOf = (world: World, selector: string) => findResources(world, selector)?.primitives ?? [];

export function isTolerated(
  tolerated: readonly Tolerance[],
  { id, resources = [], machines = [] }: Subject,
  world: World,
): boolean {
  const names = (selector: string, resource: string) =>
    primitivesOf(world, selector).some((each) => [each.id, ...each.parents].includes(resource));
  const endsAtReboot = () =>
    id === 'selinux-not-enforcing' &&
    !Object.values(world.machines).some((machine) => machines.includes(machine.name) && isLaxAfterReboot(machine));
  return tolerated.some(
    ({ weakness, resource, on, untilReboot }) =>
      weakness === id &&
      (!untilReboot || endsAtReboot()) &&
      (on === undefined || machines.every((machine) => on.includes(machine))) &&
      (resource === undefined || resources.every((each) => names(resource, each))),
  );
}

/** The weaknesses that an earlier world lacks, or has for fewer resources or machines. */
export function addedSince(
  earlier: World,
  known: readonly Weakness[],
  world: World,
  found: readonly Weakness[],
): Weakness[] {
  // Students may create a resource again under another name.
  const purposeOf = (moment: World, id: string) =>
    primitivesOf(moment, id)
      .map(({ type, address, directory }) => [type, address, directory])
      .sort()
      .join();
  const isSame = (before: string, now: string) =>
    before === now ||
    (!primitivesOf(world, before).some(({ id, parents }) => [id, ...parents].includes(before)) &&
      purposeOf(earlier, before) === purposeOf(world, now));
  return found.filter(({ id, key, resources = [], machines = [] }) => {
    const alike = known.filter((each) => each.id === id && (resources.length > 0 || each.key === key));
    const covers = (some: readonly Weakness[]) =>
      some.length > 0 && machines.every((machine) => some.some((each) => each.machines?.includes(machine)));
    const about = (resource: string) =>
      alike.filter((each) => each.resources?.some((other) => isSame(other, resource)));
    return !covers(alike) || !resources.every((resource) => covers(about(resource)));
  });
}
