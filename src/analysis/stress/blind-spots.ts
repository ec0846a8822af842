/** What a rehearsal's copy lacks that could change a verdict. A scenario that depends on it is not judged. */

import type { RehearsalNote } from '../../world/rehearsal';
import type { World } from '../../world/world';
import { resourceOf } from '../judge/kills';
import { promotedOn } from '../judge/roles';
import type { Observer } from './observer';
import type { StressFault } from './scenarios';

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
  ['bundles', always],
  ['guests', always],
  ['incomplete-text', always],
  ['manual-return', formerPrimaryReturns],
  [
    'local-restart',
    (resource, _, faults) => faults.some((fault) => fault.kind === 'kill' && fault.resource === resource),
  ],
]);

export const blindSpotsOf = ({ rehearsal }: World): RehearsalNote[] =>
  rehearsal?.notes.filter(({ topic }) => DEPENDENCES.has(topic)) ?? [];

/** The first that a finished scenario depends on. */
export const blindSpotIn = (observer: Observer, faults: readonly StressFault[]): RehearsalNote | undefined =>
  blindSpotsOf(observer.baseline.world).find(({ topic, resources = [] }) =>
    DEPENDENCES.get(topic)?.(resources[0] ?? '', observer, faults),
  );
