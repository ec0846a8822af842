/** The two clusters that are compared, and what every row needs to know of them. */

import { machineRunning } from '../../analysis/facts/selected-resources';
import type { Baseline } from '../../analysis/stress/baseline';
import { baselineOf } from '../../analysis/stress/baseline';
import { votersOf } from '../../analysis/stress/faults';
import { weakMemoize } from '../../kernel/memoize';
import { effectsBetween, entriesOf } from '../../lab/effects';
import { preferenceOf } from '../../lab/expressions/constraints';
import type { CheckFile } from '../../lab/format/schema';
import { flushed } from '../../lab/grading/flush';
import { valueIn } from '../../lab/grading/state';
import { amountOf } from '../../lab/grading/state/amount';
import { INFINITY } from '../../pacemaker/scheduler/model/score';
import type { World } from '../../world/world';
import { isTrue, passes } from '../chooser/observer';
import { type Candidate, sifted } from '../chooser/sift';
import { areOnline } from './conditions';
import { selectorOf, servicesIn, type WatchedService } from './services';
import type { Repair } from './worlds';

export interface Subject {
  readonly repair: Repair;
  /** The worlds that trials begin in. */
  readonly starts: { readonly broken: World; readonly repaired: World };
  readonly repaired: Baseline;
  readonly services: readonly WatchedService[];
  /** The first service doesn't work in the broken cluster, so no fault can be tried there. */
  readonly isDown: boolean;
  /** The selectors of the resources that the repair creates, apart from fence devices and clones. */
  readonly added: readonly string[];
  /** A file system that the cluster mounts. */
  readonly mount?: { readonly selector: string; readonly directory: string; readonly holder: string };
  /** The repair changes a preference, or gives one more weight by a lower stickiness. */
  readonly changesPreference: boolean;
  /** The services that the repair makes keep to their nodes more firmly. */
  readonly stickier: readonly WatchedService[];
}

const PREFERENCE = /^(prefers|score|rule) /;

function mountIn({ world, topology }: Baseline): Subject['mount'] {
  const primitive = topology.primitives.find(({ directory }) => directory);
  if (!primitive?.directory) return undefined;

  const selector = selectorOf(primitive, world);
  const holder = machineRunning(world, selector);
  return holder === undefined ? undefined : { selector, directory: primitive.directory, holder };
}

const addedIn = ({ world, topology }: Baseline, broken: World): string[] =>
  topology.primitives
    .filter((primitive) => primitive.class !== 'stonith')
    .map((primitive) => selectorOf(primitive, world))
    .filter((selector) => !valueIn(broken, `resource ${selector}`, 'agent'))
    .filter((selector) => !valueIn(world, `resource ${selector}`, 'cloned'));

const stickinessIn = (world: World, { selector }: WatchedService): number =>
  amountOf(valueIn(world, `resource ${selector}`, 'meta resource-stickiness')) ?? 0;

export const subjectOf = weakMemoize(async (repair: Repair): Promise<Subject> => {
  const broken = repair.states[0] as World;
  const repaired = await baselineOf(repair.end);
  const services = servicesIn(repaired);

  const effects = effectsBetween(broken, repair.end).flatMap(entriesOf);
  const gainOf = (service: WatchedService) => stickinessIn(repair.end, service) - stickinessIn(broken, service);

  return {
    repair,
    starts: { broken: await flushed(broken), repaired: await flushed(repair.end) },
    repaired,
    services,
    isDown: services[0] !== undefined && !(await passes([services[0].check], broken)),
    added: addedIn(repaired, broken),
    mount: mountIn(repaired),
    changesPreference: services.some((each) => gainOf(each) < 0) || effects.some(({ key }) => PREFERENCE.test(key)),
    stickier: services.filter((each) => gainOf(each) > 0),
  };
});

export interface ChecksCandidate extends Omit<Candidate<World>, 'isMetBy'> {
  readonly checks: readonly CheckFile[];
}

/** Tries candidates on the two clusters as they stand. */
export function siftedAtRest<Offer extends ChecksCandidate>(offers: readonly Offer[], { starts }: Subject) {
  const candidates = offers
    .filter(({ checks }) => checks.length > 0)
    .map((offer) => ({ ...offer, isMetBy: (world: World) => passes(offer.checks, world) }));

  return sifted(candidates, { solution: starts.repaired, other: starts.broken });
}

/** Whether the repair has put a service on its node, and not the order of the nodes' names or the lack of another. */
export function isPreferred({ selector }: WatchedService, holder: string, world: World, subject: Subject): boolean {
  const scoreOn = (machine: string) => preferenceOf(world, machine, selector);
  const others = votersOf(subject.repaired).filter(
    (name) => name !== holder && isTrue(areOnline([name]), world) && scoreOn(name) > -INFINITY,
  );

  return subject.changesPreference && others.length > 0 && others.every((name) => scoreOn(name) < scoreOn(holder));
}
