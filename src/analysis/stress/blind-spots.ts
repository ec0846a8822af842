/** What the test can't see: a service without a client, or what a rehearsal's copy lacks. A scenario that depends on it is not judged. */

import type { Translated } from '../../text/translated';
import type { RehearsalNote } from '../../world/rehearsal';
import type { World } from '../../world/world';
import { unjudgedServices } from '../clients/coverage';
import { resourceOf } from '../judge/kills';
import { promotedOn } from '../judge/roles';
import { BROKEN_COPY } from '../rehearsal-notes';
import type { Baseline } from './baseline';
import type { Observer } from './observer';
import { REVIEW } from './review-row';
import type { Scenario, StressFault } from './scenarios';

type Dependence = (resource: string, observer: Observer, faults: readonly StressFault[]) => boolean;

const always: Dependence = () => true;

/** Whether a node that gave up the promoted role had to rejoin, or to take the role again. */
const formerPrimaryReturns: Dependence = (resource, { baseline, entries }, faults) => {
  const primaries = [
    ...promotedOn(baseline.world, resource),
    ...entries.flatMap((each) =>
      each.kind === 'resource.promoted' && resourceOf(each) === resource ? each.machine : [],
    ),
  ].filter((machine, at, all) => machine !== all[at - 1]);
  return (
    new Set(primaries).size < primaries.length ||
    faults.some((fault) => fault.kind === 'reboot' && fault.machine === primaries[0])
  );
};

/** By the topic of the note. */
const DEPENDENCES = new Map<string, Dependence>([
  [BROKEN_COPY, always],
  ['bundles', always],
  ['guests', always],
  ['incomplete-text', always],
  ['manual-return', formerPrimaryReturns],
  [
    'local-restart',
    (resource, _, faults) => faults.some((fault) => fault.kind === 'kill' && fault.resource === resource),
  ],
]);

const gapsOf = ({ rehearsal }: World): RehearsalNote[] =>
  rehearsal?.notes.filter(({ topic }) => DEPENDENCES.has(topic)) ?? [];

export const blindSpotsOf = (baseline: Baseline): Translated[] => [
  ...gapsOf(baseline.world).map(({ text }) => text),
  ...unjudgedServices(baseline).map(({ reason }) => reason),
];

/** The first blind spot that a finished scenario depends on. */
export function blindSpotIn(observer: Observer, { id, faults }: Scenario): Translated | undefined {
  const { baseline } = observer;
  const gap = gapsOf(baseline.world).find(({ topic, resources = [] }) =>
    DEPENDENCES.get(topic)?.(resources[0] ?? '', observer, faults),
  );
  const needsClients = id !== REVIEW && faults[0]?.kind !== 'dependency';
  return gap?.text ?? (needsClients ? unjudgedServices(baseline)[0]?.reason : undefined);
}
