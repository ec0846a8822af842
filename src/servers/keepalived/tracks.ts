/** What an instance tracks, and how each of those last stood. */
import type { Keepalived, VrrpConfig, VrrpInstance, VrrpTrack } from '../../world/keepalived';

interface Tracker {
  readonly daemon: Keepalived;
}

/** An instance also tracks the interfaces that it uses. */
export function tracksOf({ tracks, device, tracksDevice, addresses }: VrrpConfig): VrrpTrack[] {
  const used = [...new Set([device, ...addresses.map((address) => address.device)])].filter(
    (name) => tracksDevice || name !== device,
  );
  return [...used.map((name): VrrpTrack => ({ kind: 'interface', name, weight: 0, isReversed: false })), ...tracks];
}

/** A file's weighted value from which on the instance is faulty. */
export const FILE_FAULT = -254;

const fileValue = ({ daemon }: Tracker, name: string) => daemon.files?.find((file) => file.name === name)?.value ?? 0;

/** What a track adds to the priority. */
export function adjustmentOf(router: Tracker, track: VrrpTrack): number {
  const weight = track.isReversed ? -track.weight : track.weight;
  if (track.kind === 'file') return weight * fileValue(router, track.name);
  return isUp(router, track) === track.weight > 0 ? weight : 0;
}

/** Null for a script without a result yet. */
export function isUp({ daemon }: Tracker, { kind, name }: VrrpTrack): boolean | null {
  if (kind === 'interface') return !daemon.downDevices.includes(name);
  if (kind === 'file') return fileValue({ daemon }, name) === 0;
  return (kind === 'script' ? daemon.scripts : daemon.processes).find((each) => each.name === name)?.isUp ?? null;
}

export const vitalTracks = ({ config }: VrrpInstance) => tracksOf(config).filter(({ weight }) => weight === 0);
export const failedTracks = (router: Tracker, instance: VrrpInstance) =>
  tracksOf(instance.config).filter((track) =>
    track.weight === 0 ? isUp(router, track) === track.isReversed : adjustmentOf(router, track) <= FILE_FAULT,
  );
