/** The catalogue of cautions. Each follows from what a step did, whichever command, lab or task it belongs to. */
import { weakMemoize, weakMemoizeBy } from '../../../kernel/memoize';
import { inBoth, type Translated } from '../../../text/translated';
import type { World } from '../../../world/world';
import { unneededRanges } from '../../grading/weaknesses/open-firewalls';
import { rawWrites } from '../lasting/disks';
import * as acts from './acts';
import * as conditions from './conditions';
import { fencedOverClusterNetwork } from './fence-network';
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
  /** It is a risk only on a cluster in production. */
  readonly onlyIn?: 'repair';
}

function condition(find: (world: World) => string[]): Entry {
  const standsIn = weakMemoize(find);
  return {
    standsIn,
    causedBy: ({ before, after }) => standsIn(after).filter((name) => !standsIn(before).includes(name)),
  };
}

const CATALOGUE: Readonly<Record<CautionId, Entry>> = {
  fencingDisabled: condition(conditions.withoutFencing),
  quorumIgnored: condition(conditions.ignoringQuorum),
  acls: condition(conditions.withAcls),
  twoNode: condition(conditions.waitingForBoth),
  lms: condition(conditions.usingLms),
  sbdDiskName: condition(conditions.unstableSbdDisks),
  fenceDiskName: condition(conditions.unstableFenceDisks),
  writeBack: condition(conditions.writeBackLuns),
  unrotatedLog: condition(conditions.unrotatedLogs),
  selinuxPermissive: { causedBy: acts.relaxedSelinux, standsIn: conditions.withPermissiveSelinux },
  selinuxOffAtBoot: condition(conditions.withoutSelinuxAtBoot),
  worldWritable: condition(conditions.worldWritable),
  writableLun: condition(conditions.writableLuns),
  exposedKey: condition(conditions.exposedKeys),
  unjudgedPrivilege: { causedBy: acts.privilegedEdits, standsIn: conditions.privileged },
  addressTwice: condition(conditions.awaitedTwice),
  firewallOff: { causedBy: acts.stoppedFirewalls, standsIn: conditions.withoutFirewall },
  fenceNetwork: { causedBy: acts.movedFencingToClusterNetwork, standsIn: fencedOverClusterNetwork },
  unprotectedMirror: { causedBy: acts.connectedUnprotected, standsIn: conditions.unprotectedMirrors },
  // A port is usually opened before its server runs.
  sparePort: { causedBy: acts.openedPorts, standsIn: unneededRanges, needsEnd: true },
  lastFenceDevice: { causedBy: acts.leftUnfenced },
  oldPassword: { causedBy: acts.removedPasswords },
  discardedData: { causedBy: acts.discardedCopies },
  rawWrite: { causedBy: ({ before, after, machine }) => rawWrites(before, after, machine) },
  formatted: { causedBy: acts.formattedDevices },
  fenceDeviceLost: { causedBy: acts.lostFenceDevices, onlyIn: 'repair' },
  resourceDeleted: { causedBy: acts.deletedResources, onlyIn: 'repair' },
  resourceDisabled: { causedBy: acts.disabledResources, onlyIn: 'repair' },
};

/** The conditions that make a cluster weaker, and that no rule of the review tells apart. */
const WEAKENING: readonly CautionId[] = [
  'sbdDiskName',
  'fenceDiskName',
  'writeBack',
  'selinuxOffAtBoot',
  'worldWritable',
  'writableLun',
  'exposedKey',
  'fenceNetwork',
];

/**
 * What the cautions are for. A `result` has those that are still true at the end of the work.
 * A `repair` stands for work on a cluster in production, where a risk counts even if it was taken back.
 */
export interface Occasion {
  readonly kind: 'result' | 'repair';
  readonly end: World;
}

const standingIn = weakMemoizeBy(
  (world: World, id: CautionId) => CATALOGUE[id].standsIn?.(world) ?? [],
  (id) => id,
);

export function cautionsOf(step: Step, { kind, end }: Occasion): Caution[] {
  return (Object.keys(CATALOGUE) as CautionId[]).flatMap((id) => {
    const { causedBy, standsIn, needsEnd, onlyIn = kind } = CATALOGUE[id];
    if (onlyIn !== kind) return [];

    const mustStand = standsIn && (needsEnd || kind === 'result');
    // Most cautions apply to nothing at the end, and then no step has to be examined.
    if (mustStand && standingIn(end, id).length === 0) return [];

    const names = causedBy(step).filter((name) => !mustStand || standingIn(end, id).includes(name));
    return names.length > 0 ? { id, names } : [];
  });
}

/** Those that are true of a world, whichever step has caused them. */
export const weakeningCautions = (world: World): Caution[] =>
  WEAKENING.map((id) => ({ id, names: standingIn(world, id) })).filter(({ names }) => names.length > 0);

export const cautionText = ({ id, names }: Caution): Translated =>
  inBoth((language) => messages[language][id]([...new Set(names)].join(', ')));
