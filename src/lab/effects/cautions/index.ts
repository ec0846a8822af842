/** The catalogue of cautions. Each follows from what a step did, whichever command, lab or task it belongs to. */
import { weakMemoize } from '../../../kernel/memoize';
import { inBoth, type Translated } from '../../../text/translated';
import type { World } from '../../../world/world';
import { unneededRanges } from '../../grading/weaknesses/open-firewalls';
import { rawWrites } from '../lasting/disks';
import * as acts from './acts';
import * as conditions from './conditions';
import * as incidents from './incidents';
import { type CautionId, messages } from './messages';
import type { Step } from './step';

export interface Caution {
  readonly id: CautionId;
  /** The things that it is about. */
  readonly names: readonly string[];
}

interface Entry {
  causedBy(step: Step): readonly string[];
  /** The things that it is still true of. Absent if nothing takes it back. */
  standsIn?(world: World): readonly string[];
  /** Only the end of the work tells whether it applies. */
  readonly needsEnd?: true;
}

function condition(find: (world: World) => string[]): Entry {
  const standsIn = weakMemoize(find);
  return {
    standsIn,
    causedBy: ({ before, after }) => standsIn(after).filter((name) => !standsIn(before).includes(name)),
  };
}

/** It matters only to somebody who repeats the step. */
const passing = (causedBy: Entry['causedBy']): Entry => ({ causedBy, standsIn: () => [] });

const CATALOGUE: Readonly<Record<CautionId, Entry>> = {
  fencingDisabled: condition(conditions.withoutFencing),
  quorumIgnored: condition(conditions.ignoringQuorum),
  acls: condition(conditions.withAcls),
  twoNode: condition(conditions.waitingForBoth),
  lms: condition(conditions.usingLms),
  sbdDiskName: condition(conditions.unstableSbdDisks),
  writeBack: condition(conditions.writeBackLuns),
  unrotatedLog: condition(conditions.unrotatedLogs),
  unprotectedMirror: { causedBy: acts.connectedUnprotected, standsIn: conditions.unprotectedMirrors },
  // A port is usually opened before its server runs.
  sparePort: { causedBy: acts.openedPorts, standsIn: weakMemoize(unneededRanges), needsEnd: true },
  lastFenceDevice: { causedBy: acts.leftUnfenced },
  oldPassword: { causedBy: acts.removedPasswords },
  discardedData: { causedBy: acts.discardedCopies },
  rawWrite: { causedBy: ({ before, after, machine }) => rawWrites(before, after, machine) },
  formatted: { causedBy: acts.formattedDevices },
  filterChanged: passing(incidents.changedFilters),
  clusterStopped: passing(incidents.stoppedTogether),
  powerLost: passing(incidents.powerLosses),
  halted: passing(incidents.machinesWith('power.crash', 'power.paused')),
  unplugged: passing(incidents.machinesWith('link.unplugged')),
  fenced: passing(incidents.fencedNodes),
  resourceFailed: passing(incidents.failedResources),
  splitBrain: passing(incidents.machinesWith('danger.two-partitions')),
  usedTwice: passing(incidents.usedTwice),
  damaged: passing(incidents.damagedData),
};

/** With `end`, only those that are still true of that later world. */
export function cautionsOf(step: Step, end?: World): Caution[] {
  return (Object.keys(CATALOGUE) as CautionId[]).flatMap((id) => {
    const { causedBy, standsIn, needsEnd } = CATALOGUE[id];
    if (needsEnd && !end) return [];

    const names = causedBy(step).filter((name) => !end || !standsIn || standsIn(end).includes(name));
    return names.length > 0 ? { id, names } : [];
  });
}

export const cautionText = ({ id, names }: Caution): Translated =>
  inBoth((language) => messages[language][id]([...new Set(names)].join(', ')));
