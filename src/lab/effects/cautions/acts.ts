/** What a step did that no later step can take back. Each function names the things that it happened to. */

import { type Primitive, primitivesIn } from '../../../analysis/facts/primitives';
import { unitFacts } from '../../../analysis/facts/units';
import { withPermanentFirewall } from '../../../analysis/review/machines/after-boot';
import { entryOf } from '../../../kernel/records';
import { knownPackage } from '../../../machine/packages/install';
import { modeOf } from '../../../machine/selinux/mode';
import { devicePath } from '../../../storage/devices';
import type { DrbdResource } from '../../../world/drbd';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { namedRanges } from '../../grading/weaknesses/firewall-probes';
import { clustersByName } from '../cibs';
import { clusterEffects } from '../cluster';
import { nameIn, resourceIn } from '../fact';
import { effectsBetween, factOf } from '../facts';
import { permissiveParts, unprotectedMirrors, withFenceDevices } from './conditions';
import { fencedOverClusterNetwork } from './fence-network';
import { privilegedFiles } from './privileged';
import type { Step } from './step';

const devicesIn = (world: World, machine: string) => entryOf(world.machines, machine)?.devices ?? {};

/** The devices that got a new signature. One that any machine knew before has only been read again. */
export function formattedDevices({ before, after, machine }: Step): string[] {
  const known = Object.keys(before.machines).flatMap((name) => Object.values(devicesIn(before, name)));
  const uuids = new Set(known.map(({ signature }) => signature?.uuid));

  const formatted = Object.entries(devicesIn(after, machine)).flatMap(([id, device]) => {
    const { signature } = device;
    // DRBD's metadata goes beside the data.
    const isNew = signature !== undefined && signature.type !== 'drbd' && !uuids.has(signature.uuid);
    return isNew && Object.hasOwn(devicesIn(before, machine), id) ? devicePath(device) : [];
  });
  if (formatted.length === 0) return [];

  // Becoming Primary shows what a DRBD device already holds.
  return effectsBetween(before, after).some(({ key }) => /^drbd \S+ role$/.test(key)) ? [] : formatted;
}

export function leftUnfenced({ before, after }: Step): string[] {
  const hasSbd = Object.values(after.machines).some(({ sbd }) => sbd);
  if (hasSbd && factOf(after, 'cluster', 'property stonith-watchdog-timeout').now) return [];

  const fenced = withFenceDevices(after);
  return withFenceDevices(before).filter((name) => clustersByName(after).has(name) && !fenced.includes(name));
}

const primitivesOf = (world: World) => [...clustersByName(world).values()].flatMap(({ cib }) => primitivesIn(cib));

function deletedPrimitives({ before, after }: Step) {
  const left = new Set(primitivesOf(after).map(({ id }) => id));
  return primitivesOf(before).filter(({ id }) => !left.has(id));
}

function disabledPrimitives({ before, after }: Step) {
  const stopped = clusterEffects(before, after).flatMap(({ subject, key, now }) =>
    key === 'meta target-role' && /^stopped$/i.test(String(now)) ? (resourceIn(subject) ?? []) : [],
  );
  // One that was created as disabled has never run.
  return primitivesOf(before).filter(({ id, parents }) => [id, ...parents].some((each) => stopped.includes(each)));
}

const servicesAmong = (primitives: readonly Primitive[]) =>
  primitives.flatMap((each) => (each.class === 'stonith' ? [] : each.id));

export const deletedResources = (step: Step): string[] => servicesAmong(deletedPrimitives(step));

export const disabledResources = (step: Step): string[] => servicesAmong(disabledPrimitives(step));

/** The last one has a caution of its own. */
export function lostFenceDevices(step: Step): string[] {
  if (leftUnfenced(step).length > 0) return [];

  const lost = [...deletedPrimitives(step), ...disabledPrimitives(step)];
  return lost.flatMap((each) => (each.class === 'stonith' ? each.id : []));
}

/** Each machine before and after a step. One that has restarted has lost what it ran, whatever the step meant to do. */
function machinePairs(step: Step): { earlier: Machine; later: Machine; hasRestarted: boolean }[] {
  const restarted = step.settled.history.flatMap(({ id, kind, machine }) =>
    id >= step.before.sequence && /^power\.(shutdown|off|on)$/.test(kind) ? [machine] : [],
  );

  return Object.values(step.after.machines).flatMap((later) => {
    const earlier = entryOf(step.before.machines, later.name);
    return earlier ? { earlier, later, hasRestarted: restarted.includes(later.name) } : [];
  });
}

export const stoppedFirewalls = (step: Step): string[] =>
  machinePairs(step).flatMap(({ earlier, later, hasRestarted }) => {
    const was = unitFacts(earlier, 'firewalld');
    const now = unitFacts(later, 'firewalld');
    const isDisabled = was.enabled && !now.enabled;
    const isStopped = was.active && !now.active && !hasRestarted;

    return isDisabled || isStopped ? later.name : [];
  });

export const relaxedSelinux = (step: Step): string[] =>
  machinePairs(step).flatMap(({ earlier, later, hasRestarted }) => {
    if (modeOf(earlier) === 'permissive') return [];

    // A mode that comes with a restart is the file's doing.
    const known = [...permissiveParts(earlier), ...(hasRestarted ? [later.name] : [])];
    return permissiveParts(later).filter((part) => !known.includes(part));
  });

/** What a package brings along is not the student's. */
export const privilegedEdits = (step: Step): string[] =>
  machinePairs(step).flatMap(({ earlier, later }) => {
    if (earlier.root === later.root) return [];

    const known = privilegedFiles(earlier);
    const isPackaged = (path: string, content: string) =>
      Object.keys(later.packages).some((name) =>
        knownPackage(later, name)?.files?.some((file) => file.path === path && file.content === content),
      );
    return [...privilegedFiles(later)].flatMap(([path, content]) =>
      known.get(path) === content || isPackaged(path, content) ? [] : path,
    );
  });

/** The condition comes and goes with the nodes, so a step must also have changed a definition. */
export function movedFencingToClusterNetwork({ before, after }: Step): string[] {
  const earlier = fencedOverClusterNetwork(before);
  const added = fencedOverClusterNetwork(after).filter((name) => !earlier.includes(name));
  const epochs = (world: World) => [...clustersByName(world).values()].map(({ cib }) => cib.attributes.epoch).join();

  return added.length > 0 && epochs(before) !== epochs(after) ? added : [];
}

export const removedPasswords = ({ before, after }: Step): string[] =>
  clusterEffects(before, after).flatMap(({ subject, key, now }) =>
    /^parameter \w*passw(or)?d$/.test(key) && (!now || now === 'lrm://') ? (resourceIn(subject) ?? []) : [],
  );

function isDiscarding(old: DrbdResource, { link, disk }: DrbdResource): boolean {
  if (link?.discardsData) return !old.link?.discardsData;

  // The flag is gone once the peers have met. A copy with writes of its own then takes the peer's.
  const hadOwnData = old.disk?.meta.state === 'UpToDate' && (old.disk.meta.base !== undefined || !old.link === !link);
  return hadOwnData && disk?.meta.state === 'Inconsistent';
}

export const discardedCopies = ({ before, after, machine }: Step): string[] =>
  Object.entries(entryOf(after.machines, machine)?.drbd ?? {}).flatMap(([id, resource]) => {
    const old = entryOf(entryOf(before.machines, machine)?.drbd, id);
    return old && isDiscarding(old, resource) ? resource.name : [];
  });

/** Connecting counts, and not only setting up: whoever repairs a split brain should know what prevents the next. */
export function connectedUnprotected({ before, settled }: Step): string[] {
  const connected = effectsBetween(before, settled).flatMap(({ key, now }) =>
    /^drbd \S+ connection$/.test(key) && now === 'Connected' ? nameIn(key) : [],
  );
  return unprotectedMirrors(settled).filter((name) => connected.includes(name));
}

/** A permanent rule counts at once, so that the caution names its line and not the reload. */
const rangesOf = (machine: Machine): string[] =>
  [machine, withPermanentFirewall(machine)].flatMap(({ network: { firewall } }) =>
    firewall ? namedRanges(firewall) : [],
  );

export const openedPorts = ({ before, after }: Step): string[] =>
  Object.values(after.machines).flatMap((machine) => {
    const old = entryOf(before.machines, machine.name);
    if (!old || old === machine) return [];

    const known = rangesOf(old);
    return rangesOf(machine).filter((range) => !known.includes(range));
  });
